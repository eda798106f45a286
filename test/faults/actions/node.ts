import { z } from 'zod';
import { action } from '../vocabulary.ts';

const post = (path: string) => ['create', '--raw', `/sandbox/node/${path}`, '-f', '/dev/null'];

/** Kills the node and its containers. Kubernetes gets no updates from it until `reviveNode`. */
export const killNode = action(z.strictObject({}), async ({ stage, afterwards }) => {
  await stage.kubectl(...post('die'));
  afterwards(async () => void (await stage.kubectl(...post('revive'))));
});

/** The node returns and restarts its remaining pods. */
export const reviveNode = action(z.strictObject({}), async ({ stage }) => {
  await stage.kubectl(...post('revive'));
});
