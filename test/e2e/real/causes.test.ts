import { describe, test } from 'node:test';
import { adoptCluster, specOf } from '../cluster.ts';
import { etcdCluster, openStage } from '../stage.ts';

/** Pods that cannot run: the cluster reports Kubernetes' own message, and an edit fixes it. */

const seen = await openStage();
const { stage } = seen;

const { pod, ...spec } = specOf({ size: 1 });
const pvcOf = (storageClassName: string | null) => ({
  persistentVolumeClaimSpec: { resources: { requests: { storage: '1Gi' } }, storageClassName },
});

const causes = {
  'an image that cannot be pulled': {
    name: 'image',
    wrong: { repository: 'quay.io/coreos/none' },
    reason: 'ImagePull',
    words: /cannot be pulled: .*none.*correct spec\.repository/,
    right: { repository: 'quay.io/coreos/etcd' },
  },
  'an unschedulable pod': {
    name: 'place',
    wrong: { pod: { ...pod, nodeSelector: { 'example.com/nonesuch': 'true' } } },
    reason: 'Unschedulable',
    words: /place-1: its pod cannot be scheduled: 0\/\d+ nodes are available.*spec\.pod/,
    right: { pod: { nodeSelector: null } },
  },
  'a PVC that stays pending': {
    name: 'claim',
    claims: true,
    wrong: { pod: { ...pod, ...pvcOf('nonesuch') } },
    reason: 'ClaimPending',
    words: /PVC is Pending \(StorageClass: "nonesuch"\)/,
    right: { pod: pvcOf(null) },
  },
} as const;

describe('causes', { concurrency: 3 }, () => {
  for (const [what, { name, wrong, reason, words, right, ...options }] of Object.entries(causes)) {
    test(what, async (t) => {
      const cluster = adoptCluster(seen, t, name, options);
      await stage.apply(etcdCluster(name, { ...spec, pod, ...wrong }));
      await cluster.says('Degraded', reason, words);
      await stage.kubectl('patch', 'etcd', name, '--type=merge', '-p', JSON.stringify({ spec: right }));
      await cluster.healed(1);
      await cluster.finish();
    });
  }
});
