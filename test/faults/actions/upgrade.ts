import { z } from 'zod';
import { newerVersion } from '../../support/etcd-versions.ts';
import { onlyCluster, subjectOf } from '../run/scene.ts';
import { action } from '../vocabulary.ts';

/** Upgrades to the newer etcd test version. */
export const upgrade = action(
  z.strictObject({ name: z.string().default(onlyCluster) }),
  async (scene, { name }) => {
    subjectOf(scene, name).version = newerVersion;
    const patch = JSON.stringify({ spec: { version: newerVersion } });
    await scene.stage.kubectl('patch', 'etcdcluster', name, '--type=merge', '-p', patch);
  },
);
