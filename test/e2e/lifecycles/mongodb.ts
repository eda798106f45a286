import { servers } from '../../../libs/engines/mongodb/local-programs.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

const password = 'known to the test';
const secret = 'mongodb-life';

export const mongodbLifecycle: Lifecycle = {
  engine: 'mongodb',
  needs: [
    {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: secret },
      stringData: { password },
    },
  ],
  spec: {
    version: older,
    members: 3,
    password: { secret },
    config: { storage: { wiredTiger: { engineConfig: { cacheSizeGB: 0.25 } } } },
    storage: { size: '1Gi' },
    pod: { env: canaryEnvironment },
  },
  members: 3,
  copy: { spec: { members: 2 }, members: 2 },
  upgrade: { spec: { version: newer }, version: newer },
  port: 27017,
  leader: 'primary',
};
