import assert from 'node:assert/strict';
import type { LookupFunction } from 'node:net';
import { after, describe } from 'node:test';
import { Cluster } from 'ioredis';
import { MongoClient } from 'mongodb';
import { servers as mongodb } from '../../libs/engines/mongodb/local-programs.ts';
import { servers as redis } from '../../libs/engines/redis/local-programs.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { chosenLifecycles } from './lifecycles/all.ts';
import { type Lifecycle, sequentialPhases } from './lifecycles/lifecycle.ts';
import { mongodbLifecycle } from './lifecycles/mongodb.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage } from './stage.ts';

/** The usual drivers, with no address mapping, from a client that can resolve only the external names. */

const seen = await openStage({ servers: [mongodb, redis] });
const { stage, watched } = seen;

const domain = 'db.test';

/** Stands in for ExternalDNS and the load balancers: a name leads to the Service that is annotated with it. */
const lookupIn =
  (cluster: string): LookupFunction =>
  (host, { all }, done) => {
    const service = watched
      .services(cluster)
      .find(({ metadata }) => metadata.annotations?.['external-dns.alpha.kubernetes.io/hostname'] === host);
    const { clusterIP: address } = (service?.['spec'] ?? {}) as { clusterIP?: string };
    if (address === undefined) setImmediate(done, new Error(`${host} is not known outside`), '');
    else setImmediate(() => (all ? done(null, [{ address, family: 4 }]) : done(null, address, 4)));
  };

interface Client {
  put(key: string): Promise<unknown>;
  has(key: string): Promise<boolean>;
  close(): unknown;
}

type Connect = (name: string, binding: Record<string, string | undefined>) => Client;

const toMongodb: Connect = (name, { username = '', password = '', 'ca.crt': ca = '' }) => {
  const client = new MongoClient(`mongodb://${name}-1.${domain}/app?replicaSet=rs0&w=majority&tls=true`, {
    ...{ auth: { username, password }, ca, lookup: lookupIn(name) },
    serverSelectionTimeoutMS: 5000,
  });
  const keys = client.db().collection('keys');
  return {
    // The driver does not try again by itself if its first connection fails.
    put: (key) => client.connect().then(() => keys.insertOne({ key })),
    has: async (key) => (await keys.findOne({ key })) !== null,
    close: () => client.close(),
  };
};

const toRedis: Connect = (name, { password = '', 'ca.crt': ca = '' }) => {
  const tls = { ca, lookup: lookupIn(name) };
  const client = new Cluster([{ host: domain, port: 6380 }], {
    // The certificate is for the name, so ioredis must not replace it with an IP.
    dnsLookup: (host, done) => done(null, host),
    redisOptions: { password, tls, commandTimeout: 5000 },
    enableOfflineQueue: false,
    // A frozen node keeps its connections open, so nothing else makes ioredis ask again.
    slotsRefreshInterval: 2000,
  });
  client.on('error', () => undefined);
  return {
    put: (key) => client.set(key, 'written'),
    has: async (key) => (await client.get(key)) !== null,
    close: () => client.disconnect(),
  };
};

const chosen = chosenLifecycles().map(([name]) => name);

const kinds: [name: string, Lifecycle, Connect][] = [
  ['documents', mongodbLifecycle, toMongodb],
  ['cache', redisLifecycle, toRedis],
];

for (const [name, lifecycle, connect] of kinds.filter(([, { engine }]) => chosen.includes(engine)))
  describe(`${lifecycle.engine} from outside`, { concurrency: 1 }, () => {
    const services = (members: number, spec: object): number => ('externalAccess' in spec ? 3 + members : 2);
    const cluster = runningCluster(seen, name, { ...lifecycle, services }, false);
    const phase = sequentialPhases();
    let round = 0;
    let client: Client | undefined;
    after(() => client?.close());

    /** Enough keys to reach every shard. */
    async function serves(): Promise<void> {
      round += 1;
      const keys = Array.from({ length: 20 }, (_, index) => `key-${round}-${index}`);
      const errors = new Set<string>();
      const forAll = (what: string, act: (key: string) => unknown) =>
        cluster
          .until(what, () =>
            Promise.all(keys.map(act)).then(
              (all) => all.every(Boolean),
              (error: Error) => void errors.add(error.message),
            ),
          )
          .catch((cause: unknown) => {
            throw new Error([...errors].join('\n'), { cause });
          });
      await forAll('it takes writes', (key) => client?.put(key));
      await forAll('it has them', (key) => client?.has(key));
    }

    phase('a running cluster begins to advertise', async () => {
      await cluster.apply({ ...lifecycle.spec, password: {}, tls: {} });
      await cluster.settles(lifecycle.members);
      await cluster.patch({ externalAccess: { type: 'LoadBalancer', host: domain, advertise: true } });
      const last = `${name}-external-${lifecycle.members}`;
      await cluster.until('the addresses are known', () =>
        watched
          .services(name)
          .some(({ metadata }) => metadata.name === last && metadata.annotations?.['quorate.io/address']),
      );
      await cluster.until('the members have them', () => {
        const { plan } = watched.decisions(name).at(-1) ?? {};
        const isApplied = conditionOf(cluster.resource(), 'SpecApplied')?.status === 'True';
        return isApplied && plan?.reason === 'Healthy' && plan.steps.length === 0;
      });
      await cluster.settles(lifecycle.members);
      client = connect(name, entriesOf(await stage.get('secret', `${name}-app`)));
      await serves();
    });

    phase('the client follows a failover', async () => {
      const frozen = [cluster.pod(cluster.leader())];
      await stage.node.signal(frozen, 'SIGSTOP');
      await serves();
      await stage.node.signal(frozen, 'SIGCONT');
      await cluster.settles(lifecycle.members);
      await serves();
    });

    if (lifecycle.engine === 'mongodb')
      phase('a new member is advertised too, and clients inside keep the internal names', async () => {
        await cluster.patch({ members: lifecycle.members + 1 });
        await cluster.settles(lifecycle.members + 1);
        const { 'ca.crt': ca = '' } = entriesOf(await stage.get('secret', `${name}-app`));
        async function hostsFor(servername: string): Promise<string[]> {
          const options = { directConnection: true, tls: true, ca, servername, lookup: lookupIn(name) };
          const direct = new MongoClient(`mongodb://${name}-1.${domain}`, options);
          return (
            await direct
              .db()
              .command({ hello: 1 })
              .finally(() => direct.close())
          )['hosts'];
        }
        // MongoDB lists the members in the order in which they joined.
        assert.deepEqual(
          (await hostsFor(`${name}-1.${domain}`)).toSorted(),
          [1, 2, 3, 4].map((number) => `${name}-${number}.${domain}:27017`),
        );
        for (const host of await hostsFor(`${name}-client.${stage.namespace}.svc`))
          assert.match(host, /\.svc/);
      });

    phase('it is deleted', async () => {
      await client?.close();
      await stage.kubectl('delete', cluster.kind, name);
    });
  });
