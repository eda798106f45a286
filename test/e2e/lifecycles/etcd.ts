import { newerVersion, olderVersion } from '../../support/etcd-versions.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

/** etcd.test.ts covers etcd-specific behaviour. */
export const etcdLifecycle: Lifecycle = {
  engine: 'etcd',
  spec: {
    size: 3,
    version: olderVersion,
    pod: {
      etcdEnv: canaryEnvironment,
      persistentVolumeClaimSpec: { resources: { requests: { storage: '1Gi' } } },
    },
  },
  members: 3,
  copy: { spec: { size: 1 }, members: 1 },
  upgrade: { spec: { version: newerVersion }, version: newerVersion },
  port: 2379,
  leader: 'leader',
};
