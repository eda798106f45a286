import { servers } from '../../../libs/engines/nats/local-programs.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.releases);

export const natsLifecycle: Lifecycle = {
  engine: 'nats',
  spec: { version: older, members: 3, storage: { size: '1Gi' }, pod: { env: canaryEnvironment } },
  members: 3,
  copy: { spec: { members: 4 }, members: 4 },
  upgrade: { spec: { version: newer }, version: newer },
  port: 4222,
  leader: 'leader',
};
