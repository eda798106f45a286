import { join } from 'node:path';
import type { App } from '../app.ts';

/** Quorate's own dependency, with its default settings. */
export const app: App = {
  packages: {},
  async start(place) {
    const binding = await place.mount('bullmq-worker-binding');
    return place.converse([process.execPath, join(import.meta.dirname, 'bullmq-jobs.ts')], {
      REDIS_URL: binding.entry('uri'),
      NODE_EXTRA_CA_CERTS: binding.file('ca.crt'),
    });
  },
};
