import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Redis } from 'ioredis';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { allLifecycles, inGate } from '../lifecycles/all.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { phases } from '../lifecycles/lifecycle.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf } from '../stage.ts';
import { containerOf, isReady } from '../watched.ts';
import { survivesUpgrade } from './any-engine.ts';
import { chosen, ipOf, isUpgrade, says, scenario, seen, stage, watched } from './scenario.ts';

const withLineBreak = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'by-echo' },
  stringData: { password: 's3cret\n' },
};

scenario(
  'session',
  { needs: [withLineBreak], spec: { password: { secret: 'by-echo' }, config: { 'syslog-ident': 'my app' } } },
  (cluster, phase) => {
    const { leader, pod, settles } = cluster;
    async function on<Result>(member: KubeObject, run: (redis: Redis) => Promise<Result>): Promise<Result> {
      const redis = new Redis({ host: ipOf(member), password: 's3cret\n', retryStrategy: () => null });
      redis.on('error', () => undefined);
      return run(redis).finally(() => redis.disconnect());
    }
    const onPrimary = <Result>(run: (redis: Redis) => Promise<Result>) => on(pod(leader()), run);
    /** Members that any reconcile has seen as the primary since the first phase. */
    const failovers = () =>
      watched
        .decisions('session')
        .flatMap(({ steps }) => steps.filter(({ step, outcome }) => step === 'lead' && outcome === 'done'))
        .length - 1;

    phase('a setting with a space is one value', async () => {
      assert.deepEqual(await onPrimary((redis) => redis.config('GET', 'syslog-ident')), [
        'syslog-ident',
        'my app',
      ]);
    });

    phase('a script of 15 s causes no failover', async () => {
      const script = `redis.call('SET', 'first', 1) local begun = redis.call('TIME')[1]
      while redis.call('TIME')[1] - begun < 15 do end return redis.call('SET', 'last', 1)`;
      await Promise.all([
        onPrimary((redis) => redis.eval(script, 0)),
        says(cluster, 'Degraded', /^MemberBusy: .*BUSY/),
      ]);
      await settles(2);
      assert.deepEqual(
        [await onPrimary((redis) => redis.mget('first', 'last')), failovers()],
        [['1', '1'], 0],
      );
    });

    phase('exhausted connections cause no failover, and the status reports them', async () => {
      await onPrimary(async (redis) => {
        await redis.config('SET', 'maxclients', '1');
        await says(cluster, 'Degraded', /^MemberBusy: .*max number of clients/);
        await redis.config('SET', 'maxclients', '1000');
      });
      await settles(2);
      assert.equal(failovers(), 0);
    });

    phase('the user default is changed by hand: Quorate reverts it', async () => {
      const containers = cluster.pods().map(containerOf);
      for (const harm of [['resetpass', '>mine'], ['-@dangerous'], ['off']]) {
        await onPrimary((redis) => redis.call('ACL', 'SETUSER', 'default', ...harm));
        await cluster.until('it is back', () =>
          onPrimary((redis) => redis.info('server')).catch(() => undefined),
        );
      }
      await settles(2);
      assert.deepEqual([failovers(), cluster.pods().map(containerOf)], [0, containers]);
    });

    phase("if Quorate's own user is gone too, the status says so", async () => {
      await onPrimary(async (redis) => {
        await redis.call('ACL', 'DELUSER', 'quorate');
        await redis.config('SET', 'requirepass', 'mine');
        await says(cluster, 'Degraded', /^LoginRefused: .*WRONGPASS/);
        await redis.config('SET', 'requirepass', 's3cret\n');
      });
      await settles(2);
      assert.equal(failovers(), 0);
    });

    phase(
      'awkward data comes back from a backup, with a password that ends in a line break, also on a new replica',
      async () => {
        const [odd, long] = [Buffer.from([0, 255, 10, 13]), '数'.repeat(5000)];
        const library =
          "#!lua name=lib\nredis.register_function{function_name='one', callback=function() return 1 end, flags={'no-writes'}}";
        const writes = [
          ['SETNX', 'last', 1],
          ['SET', odd, odd],
          ['SET', long, '', 'PXAT', 4e12],
          ['HSET', 'hash', '', odd],
          ['RPUSH', 'list', 1, odd],
          ['SADD', 'set', 1, 2],
          ['ZADD', 'zset', '-inf', 'a', 0.125, 'b'],
          ['SETBIT', 'bits', 1e6, 1],
          ['PFADD', 'count', 'a'],
          ['GEOADD', 'geo', 13.3, 38.1, 'ü'],
          ['XADD', 'stream', '1-1', 'a', odd],
          ['XGROUP', 'CREATE', 'stream', 'grüppe', 0],
          ['XREADGROUP', 'GROUP', 'grüppe', 'reader', 'STREAMS', 'stream', '>'],
          ['FUNCTION', 'LOAD', library],
          ['SELECT', 15],
          ['SET', 'elsewhere', 1],
        ] as const;
        const reads = [
          ['GET', 'last'],
          ['GET', odd],
          ['PEXPIRETIME', long],
          ['HGET', 'hash', ''],
          ['LRANGE', 'list', 0, -1],
          ['SMEMBERS', 'set'],
          ['ZRANGE', 'zset', 0, -1, 'WITHSCORES'],
          ['BITPOS', 'bits', 1],
          ['GET', 'count'],
          ['GEOHASH', 'geo', 'ü'],
          ['XRANGE', 'stream', '-', '+'],
          ['XPENDING', 'stream', 'grüppe'],
          ['FCALL_RO', 'one', 0],
          ['SELECT', 15],
          ['GET', 'elsewhere'],
        ] as const;
        const run = (commands: typeof reads | typeof writes) => (redis: Redis) =>
          Promise.all(commands.map(([name, ...args]) => redis.callBuffer(name, ...args)));
        await onPrimary(run(writes));
        const before = await onPrimary(run(reads));
        assert.ok(!before.includes(null));
        if (isUpgrade) return survivesUpgrade(cluster, (member) => on(member, run(reads)), before);
        const copy = await restoreCopy(cluster);
        await copy.verify();
        await stage.kubectl(
          'patch',
          cluster.kind,
          copy.name,
          '--type=merge',
          '-p',
          '{"spec":{"replicas":1}}',
        );
        await cluster.until('it has a replica', () => watched.pods(copy.name).filter(isReady).length === 2);
        for (const each of watched.pods(copy.name)) assert.deepEqual(await on(each, run(reads)), before);
      },
    );
  },
  watchedCluster,
);

test('a Postgres and a Redis of one name: the advice is another name', {
  skip: !chosen.includes('session'),
}, async () => {
  const apply = (kind: string, spec: object) =>
    stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name: 'same' }, spec });
  const first = watchedCluster(seen, 'same', inGate(allLifecycles['session'] ?? assert.fail()));
  await phases['it is created'](first);
  await apply('Postgres', { members: 1 });
  await first.until('the second one is blocked', async () =>
    /What you can do: create the cluster under another name\./.test(
      conditionOf(await stage.get('postgreses', 'same'), 'Blocked')?.message ?? '',
    ),
  );
  await stage.kubectl('delete', 'postgreses,redises', 'same', '--wait=false');
});
