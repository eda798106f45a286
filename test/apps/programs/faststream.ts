import { join } from 'node:path';
import type { App } from '../app.ts';

export const app: App = {
  packages: { pip: ['faststream[nats]==0.7.9'] },
  async start(place) {
    const binding = await place.mount('db-app');
    return place.converse([place.python, '-P', join(import.meta.dirname, 'faststream_orders.py')], {
      NATS_URL: binding.entry('uri'),
      SSL_CERT_FILE: binding.file('ca.crt'),
    });
  },
};
