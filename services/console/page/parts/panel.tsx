import { Group, Loader, Paper, Text } from '@mantine/core';
import type { ReactNode } from 'react';

export function Panel({
  title,
  aside,
  className = '',
  children,
}: {
  title: string;
  className?: string;
  aside?: ReactNode;
  children: ReactNode;
}) {
  return (
    <Paper component="section" aria-label={title} className={className} withBorder p="md" miw={0}>
      <Group justify="space-between" gap="xs" mb="sm" mih={26}>
        <h2 className="label">{title}</h2>
        {aside}
      </Group>
      {children}
    </Paper>
  );
}

export const Quiet = ({ children }: { children: ReactNode }) => (
  <Text size="sm" c="dimmed">
    {children}
  </Text>
);

export const Waiting = ({ children }: { children: ReactNode }) => (
  <Group justify="center" gap="sm" p="xl" role="status">
    <Loader size="xs" />
    <Quiet>{children}</Quiet>
  </Group>
);
