import { servers } from '../../../libs/engines/zookeeper/local-programs.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

export const zookeeperLifecycle: Lifecycle = {
  engine: 'zookeeper',
  spec: {
    version: older,
    members: 3,
    storage: { size: '1Gi' },
    pod: {
      env: [
        ...canaryEnvironment,
        { name: 'JAVA_TOOL_OPTIONS', value: '-Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' },
      ],
    },
  },
  members: 3,
  copy: { spec: { members: 3 }, members: 3 },
  upgrade: { spec: { version: newer }, version: newer },
  port: 2181,
  leader: 'leader',
};
