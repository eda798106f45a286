import { freePort } from '../../../services/cli/processes/servers.ts';
import type { App } from '../app.ts';

export const app: App = {
  packages: { pip: ['Django==6.1.4', 'psycopg[binary]==3.3.11', 'PyMySQL==1.2.4', 'gunicorn==27.0.1'] },
  async start(place) {
    const [binding, port] = [await place.mount('web-binding'), await freePort()];
    const variables = {
      BINDING: binding.folder,
      PYTHONPATH: import.meta.dirname,
      DJANGO_SETTINGS_MODULE: 'django_site',
    };
    const python = [place.python, '-B', '-m'];
    await place.run([...python, 'django', 'migrate'], variables);
    await place.run([...python, 'django', 'test', '--noinput', 'django_views'], variables);
    const server = place.serve(
      [...python, 'gunicorn', `--bind=127.0.0.1:${port}`, 'django.core.wsgi:get_wsgi_application()'],
      {
        ...variables,
        POOLED: 'yes',
      },
    );
    await place.until('it listens', server, () => fetch(`http://127.0.0.1:${port}/`).catch(() => false));
    return async (record) => (await fetch(`http://127.0.0.1:${port}/${record}`)).json() as Promise<string[]>;
  },
};
