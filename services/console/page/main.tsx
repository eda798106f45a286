import './jitless.ts';
import '@mantine/core/styles.css';
import '@xyflow/react/dist/base.css';
import './style.css';
import { createTheme, MantineProvider } from '@mantine/core';
import { createRoot } from 'react-dom/client';
import { App } from './app.tsx';

const theme = createTheme({
  primaryColor: 'indigo',
  primaryShade: { light: 7, dark: 6 },
  defaultRadius: 'md',
  respectReducedMotion: true,
  fontFamily: 'Inter, system-ui, -apple-system, "Segoe UI", Roboto, sans-serif',
  colors: {
    dark: [
      '#e3e6ee',
      '#c1c6d4',
      '#9ba2b5',
      '#6b7286',
      '#333949',
      '#272c39',
      '#1f232e',
      '#191c25',
      '#12141b',
      '#0d0f14',
    ],
  },
});

createRoot(document.getElementById('root') as HTMLElement).render(
  <MantineProvider theme={theme} defaultColorScheme="auto">
    <App />
  </MantineProvider>,
);
