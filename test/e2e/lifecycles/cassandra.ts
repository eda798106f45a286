import assert from 'node:assert/strict';
import { withRetries } from '../../../libs/engines/cassandra/backup/retry.ts';
import {
  openSession,
  type Session,
  textOf,
  type Value,
} from '../../../libs/engines/cassandra/client/session.ts';
import type { CassandraMemberStatus } from '../../../libs/engines/cassandra/facts.ts';
import { servers } from '../../../libs/engines/cassandra/local-programs.ts';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import type { TrustedName } from '../../../libs/members/auth/credentials.ts';
import { entriesOf } from '../../../libs/members/auth/password.ts';
import type { Facts } from '../../../libs/members/facts/facts.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import { conditionOf } from '../stage.ts';
import { cpuShare } from './cpu-share.ts';
import type { Lifecycle } from './lifecycle.ts';
import { addressesOf, type RunningCluster, uidsOf } from './running-cluster.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

const secretWith = (name: string, password: string): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name },
  stringData: { password },
});

const [secret, ofReports] = ['cassandra-life', 'cassandra-reports'];
let password = 'known to the test';
/** For Quorate's own user, the only one that may read settings. */
let ownPassword = '';

/** Shorter waits for gossip, and less CPU for the JIT compiler and bcrypt. */
const quickStart = [
  '-Dcassandra.ring_delay_ms=10000',
  '-Dcassandra.broadcast_interval_ms=10000',
  '-Dcassandra.skip_wait_for_gossip_to_settle=0',
  '-Dcassandra.auth_bcrypt_gensalt_log2_rounds=4',
  '-XX:TieredStopAtLevel=1',
];

export const cassandraLifecycle: Lifecycle = {
  engine: 'cassandra',
  needs: [secretWith(secret, password), secretWith(ofReports, 'of reports')],
  spec: {
    version: older,
    members: 3,
    storage: { size: '1Gi' },
    racks: ['a', 'b', 'c'].map((name) => ({ name })),
    password: { secret },
    users: [{ name: 'reports', secret: ofReports }],
    pod: {
      env: [...canaryEnvironment, { name: 'JVM_EXTRA_OPTS', value: quickStart.join(' ') }],
      resources: { limits: { memory: '1Gi', cpu: '3' }, requests: cpuShare },
    },
  },
  members: 3,
  growth: { spec: { members: 4 }, members: 4, back: { members: 3 } },
  copy: { spec: { members: 2 }, members: 2 },
  isSlow: true,
  upgrade: { spec: { version: newer }, version: newer },
  configChange: {
    config: { concurrent_reads: 12 },
    async isIn(endpoint) {
      const { hostname, port } = new URL(`tcp://${endpoint}`);
      const coming = {
        signal: AbortSignal.timeout(10_000),
        user: { name: 'quorate', password: ownPassword },
      };
      const session = await openSession(hostname, Number(port), coming);
      const asked = session.query("SELECT value FROM system_views.settings WHERE name = 'concurrent_reads'");
      const [[value] = []] = await asked.finally(() => session.close());
      return textOf(value) === '12';
    },
  },
  port: 9042,
  hasTls: true,
  connect: connectMember,
  also: {
    async 'it is created'(living) {
      await hasPasswords(living);
      ownPassword =
        entriesOf(await living.seen.stage.get('secret', `${living.name}-password`))['members'] ?? '';
      await isRepaired(living);
    },
    'it scales out': hasRacks('a,a,b,c'),
    'a pod and its PVC are lost: the member is replaced': hasRacks('a,a,b,c'),
    async 'it scales in'(living) {
      await hasRacks('a,b,c')(living);
      await keepsReplicas(living);
    },
  },
};

/** Asks Cassandra: one member reports the racks of its peers, and its pod reports its own. */
function hasRacks(wanted: string) {
  return async ({ seen, name, pods, until }: RunningCluster): Promise<void> => {
    await until(`members are in the racks ${wanted}`, () => {
      const { name: first = '', labels: own } = pods()[0]?.metadata ?? {};
      const report = (seen.watched.decisions(name).at(-1)?.facts as Facts<CassandraMemberStatus> | undefined)
        ?.members[first];
      return (
        report?.ok && [own?.[labels.group], ...Object.values(report.value.racks)].sort().join() === wanted
      );
    });
  };
}

/** The default password is rejected, and the password is rotated while clients write. */
async function hasPasswords({ seen, until, pods, settles }: RunningCluster): Promise<void> {
  const [endpoint = ''] = addressesOf(pods().slice(-1), cassandraLifecycle.port);
  const { hostname, port } = new URL(`tcp://${endpoint}`);
  const comes = (name: string, its: string) =>
    openSession(hostname, Number(port), {
      signal: AbortSignal.timeout(10_000),
      user: { name, password: its },
    }).then(
      (session) => {
        session.close();
        return true;
      },
      () => false,
    );
  assert.equal(await comes('cassandra', 'cassandra'), false);
  assert.equal(await comes('app', password), true);
  assert.equal(await comes('reports', 'of reports'), true);
  const uids = uidsOf(pods());
  const next = 'another one';
  await seen.stage.apply(secretWith(secret, next));
  await until('the new password opens', () => comes('app', next));
  password = next;
  await settles(pods().length);
  assert.deepEqual(uidsOf(pods()), uids);
}

/** Uses a far shorter repair interval than production would. */
async function isRepaired({ patch, until, resource, pods, settles }: RunningCluster): Promise<void> {
  await patch({ repairEvery: '1m' });
  const reported = () => conditionOf(resource(), 'Repaired')?.message ?? '';
  await until('a member is repaired, and it is the turn of the next one', () => /-2: /.test(reported()));
  await patch({ repairEvery: 0 });
  await settles(pods().length);
}

/** No member is decommissioned if the others cannot take its replicas. */
async function keepsReplicas({ patch, until, resource, settles }: RunningCluster): Promise<void> {
  await patch({ members: 2 });
  const reported = () => conditionOf(resource(), 'Blocked')?.message ?? '';
  await until('it says why', () => reported().includes('keyspace life has replication factor 3'));
  await patch({ members: 3 });
  await settles(3);
}

/** Queries a member as Quorate does, retrying while it is busy. Returns the rows of the last statement. */
export const queryRunnerOf =
  ({ seen, name, pod, readBinding, trusted }: RunningCluster, consistency: 'one' | 'quorum' = 'one') =>
  async (member: string, ...asked: string[]): Promise<Value[][]> => {
    const { members = '' } = entriesOf(await seen.stage.get('secret', `${name}-password`));
    const { podIP } = pod(member)['status'] as { podIP: string };
    await readBinding();
    const signal = AbortSignal.timeout(300_000);
    const options = { signal, consistency, tls: trusted(), user: { name: 'quorate', password: members } };
    let rows: Value[][] = [];
    for (const each of asked)
      rows = await withRetries(podIP, signal, async () => {
        const session = await openSession(podIP, cassandraLifecycle.port, options);
        return session.query(each).finally(() => session.close());
      });
    return rows;
  };

const statements = [
  "CREATE KEYSPACE IF NOT EXISTS life WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
  'CREATE TABLE IF NOT EXISTS life.kept (key text PRIMARY KEY, value text)',
];

/** Connects to a single coordinator, which asks a quorum of replicas. */
function connectMember(
  endpoint: string,
  { timeoutMs, tls }: { timeoutMs: number; tls?: TrustedName | undefined },
): Store {
  const { hostname, port } = new URL(`tcp://${endpoint}`);
  const end = new AbortController();
  const inTime = async <Answer>(asked: Promise<Answer>): Promise<Answer> => {
    const timer = setTimeout(() => end.abort(), timeoutMs);
    return asked.finally(() => clearTimeout(timer));
  };
  const open = async (): Promise<Session> => {
    const { signal } = end;
    const session = await inTime(
      openSession(hostname, Number(port), {
        signal,
        tls,
        consistency: 'quorum' as const,
        user: { name: 'app', password },
      }),
    );
    for (const each of statements) await inTime(session.query(each));
    return session;
  };
  let opened: Promise<Session> | undefined;
  const ask = async (statement: string, values?: string[]) => {
    opened ??= open();
    const session = await opened;
    return inTime(session.query(statement, values));
  };
  return {
    put: (key, value) => ask('INSERT INTO life.kept (key, value) VALUES (?, ?)', [key, value]),
    delete: (key) => ask('DELETE FROM life.kept WHERE key = ?', [key]),
    async range(prefix) {
      const rows = await ask('SELECT key, value FROM life.kept');
      return rows
        .map(([key, value]) => ({ key: textOf(key), value: textOf(value) }))
        .filter(({ key }) => key.startsWith(prefix));
    },
    close: () => end.abort(),
  };
}
