import { Cluster, type Redis } from 'ioredis';
import type { Binding, Driver } from '../driver.ts';
import { atMember, loginOf, passwordByHand } from './support/login.ts';
import { command, entriesOf, openCluster, openServer, settings } from './support/redis-client.ts';
import { briefly, connector } from './support/scope.ts';

/** One for each lane. Their hash slots are evenly spread. */
const hashTags = [117, 69, 58, 112, 68, 59, 111, 9, 56, 110, 39, 57];
export const prefixes = hashTags.map((tag) => `explore:{${tag}}:`);
const waitMs = 1000;

const isCluster = (binding: Binding) => 'cluster.nodes' in binding;
const open = (binding: Binding) => (isCluster(binding) ? openCluster(binding) : openServer(binding));

/** The two missing keys route the script to the hash slot's primary, and make it fail while the slot migrates. */
async function readLane(client: Redis | Cluster, prefix: string) {
  const script = "return redis.call('KEYS', ARGV[1])";
  const keys = await client.eval(script, 2, `${prefix}_1`, `${prefix}_2`, `${prefix}*`);
  return entriesOf(client, keys as string[]);
}

export const driver: Driver = {
  connect: connector(async (binding) => {
    const client = await open(binding);
    return {
      prepare: async () => undefined,
      async write({ lane, key, value }) {
        const slot = `${prefixes[lane % prefixes.length]}${key}`;
        // WAIT covers only the writes of its own connection, which a pipeline stays on.
        const [set, wait] = (await client.pipeline().set(slot, value, 'NX').wait(1, waitMs).exec()) ?? [];
        const [error, reply] = set ?? [new Error('SET has no reply')];
        // The driver follows no redirection in such a pipeline.
        if (error && /^(MOVED|ASK) /.test(error.message))
          return (await client.set(slot, value, 'NX')) ? { slot, isVolatile: true } : undefined;
        if (error) throw error;
        if (reply === null) return undefined;
        // A Redis Cluster may elect another replica than the one that answered.
        return Number(wait?.[1]) >= 1 && !isCluster(binding) ? { slot } : { slot, isVolatile: true };
      },
      read: async (slot) => (await client.get(slot)) ?? undefined,
      remove: (slot) => client.del(slot),
      async readAll() {
        if (!isCluster(binding) && (await client.role())[0] !== 'master')
          throw new Error('the server is a replica');
        const entries = await Promise.all(prefixes.map((prefix) => readLane(client, prefix)));
        return Object.fromEntries(entries.flat());
      },
    };
  }),
  settings,
  role: (access) =>
    briefly(async () => {
      const info = await (await openServer(atMember(access))).info('replication');
      return { leads: info.includes('role:master'), shard: /master_replid:(\w+)/.exec(info)?.[1] };
    }),
  allowWrites: (access) =>
    command('CONFIG', 'SET', 'min-replicas-to-write', isCluster(access.binding) ? '0' : '1')(access),
  changeUserPassword: command('ACL', 'SETUSER', 'reports', 'resetpass', `>${passwordByHand}`),
  byHand: {
    'change-setting': command('CONFIG', 'SET', 'maxmemory-policy', 'volatile-ttl'),
    'change-password': ({ binding }) =>
      briefly(async () => {
        const client = await open(binding);
        for (const primary of client instanceof Cluster ? client.nodes('master') : [client])
          await primary.config('SET', 'requirepass', passwordByHand);
      }),
    'kill-connections': command('CLIENT', 'KILL', 'TYPE', 'normal'),
    'step-down': (access) =>
      isCluster(access.binding)
        ? command('CLUSTER', 'FAILOVER')(access)
        : command('FAILOVER', 'TIMEOUT', '3000')({ ...access, member: loginOf(access.binding).host }),
    'stop-replication': command('REPLICAOF', 'NO', 'ONE'),
    'read-only': command('CONFIG', 'SET', 'min-replicas-to-write', '99'),
    compact: command('BGREWRITEAOF'),
  },
};
