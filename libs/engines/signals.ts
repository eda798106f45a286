import type { Signals } from '../members/monitoring/signals.ts';
import { signals as cassandra } from './cassandra/signals.ts';
import { signals as etcd } from './etcd/signals.ts';
import { signals as kafka } from './kafka/signals.ts';
import { signals as mongodb } from './mongodb/signals.ts';
import { signals as mysql } from './mysql/signals.ts';
import { signals as nats } from './nats/signals.ts';
import { signals as postgres } from './postgres/signals.ts';
import { signals as redis } from './redis/signals.ts';
import { signals as zookeeper } from './zookeeper/signals.ts';

/** By engine. The metrics of an App are unknown. */
export const engineSignals: Record<string, Signals> = {
  etcd,
  redis,
  postgres,
  mysql,
  mongodb,
  zookeeper,
  kafka,
  cassandra,
  nats,
};
