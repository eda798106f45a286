import type { App } from '../app.ts';

export const app: App = {
  packages: { pip: ['celery[redis]==5.7.0'] },
  async start(place) {
    const binding = await place.mount('celery-worker-binding');
    const variables = {
      REDIS_URL: `${binding.entry('uri')}/0?ssl_cert_reqs=required&ssl_check_hostname=true&ssl_ca_certs=${binding.file('ca.crt')}`,
      PYTHONPATH: import.meta.dirname,
    };
    place.serve(
      [place.python, '-B', '-m', 'celery', '--app=celery_tasks', 'worker', '--pool=solo'],
      variables,
    );
    return place.converse([place.python, '-B', '-m', 'celery_tasks'], variables);
  },
};
