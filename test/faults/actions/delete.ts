import { z } from 'zod';
import { onlyCluster, subjectOf } from '../run/scene.ts';
import { action } from '../vocabulary.ts';

/**
 * Verifies the writes, then deletes the cluster's resource. With `held`, a finalizer keeps the resource until its
 * objects are gone, so that a worker deletes them and not the garbage collector.
 */
export const deleteCluster = action(
  z.strictObject({ name: z.string().default(onlyCluster), held: z.boolean().default(false) }),
  async (scene, { name, held }) => {
    const subject = subjectOf(scene, name);
    await subject.cluster.finish();
    if (held) await scene.stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', hold);
    subject.size = 0;
    subject.held = held;
    await scene.stage.kubectl('delete', 'etcdcluster', name, '--wait=false');
  },
);

const hold = JSON.stringify({ metadata: { finalizers: ['example.com/held'] } });
