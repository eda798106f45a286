import { type Connection, createConnection, type RowDataPacket, type SslOptions } from 'mysql2/promise';
import { servers } from '../../../libs/engines/mysql/local-programs.ts';
import type { Store } from '../../support/writer.ts';
import { canaryEnvironment } from '../canary.ts';
import type { Lifecycle } from './lifecycle.ts';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

const [older = '', newer = ''] = Object.keys(servers.downloads?.lists ?? {});

const password = 'known to the test';
const name = 'mysql-life';

/** So that several members fit on a small machine. */
export const settings = `[mysqld]
performance_schema=OFF
innodb_buffer_pool_size=32M
`;

export const mysqlLifecycle: Lifecycle = {
  engine: 'mysql',
  needs: [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { password } },
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { 'my.cnf': settings } },
  ],
  spec: {
    version: older,
    members: 3,
    rootPasswordSecret: { name },
    config: { name },
    volumeClaimTemplate: { spec: { resources: { requests: { storage: '1Gi' } } } },
    pod: { env: canaryEnvironment },
  },
  members: 3,
  services: () => 4,
  growth: { spec: { members: 4 }, members: 4, back: { members: 3 } },
  copy: { spec: { members: 2 }, members: 2 },
  isSlow: true,
  upgrade: { spec: { version: newer }, version: newer },
  inGate: { version: older },
  port: 3306,
  hasTls: true,
  connect: connectServer,
  leader: 'primary',
  also: {
    'it is created': (living) =>
      onPrimary(living, async (client) => {
        await client.query('CREATE DATABASE IF NOT EXISTS life');
        await client.query('CREATE EVENT life.runs ON SCHEDULE EVERY 1 HOUR DO SELECT 1');
        await client.query('CREATE EVENT life.rests ON SCHEDULE EVERY 1 HOUR DISABLE DO SELECT 1');
      }),
    'a pod and its PVC are lost: the member is replaced': eventsGoOn,
    'its backup is restored into a new cluster': eventsGoOn,
  },
  async changeAs(endpoint, { name: user, password: own, database }) {
    const client = await connectAs(endpoint, user, own, 3000);
    try {
      await client.query(`CREATE TABLE IF NOT EXISTS ${database}.kept (id INT PRIMARY KEY)`);
    } finally {
      client.destroy();
    }
  },
};

/** Only the primary runs scheduled events, and the other members do not know which are disabled. */
async function eventsGoOn(living: RunningCluster): Promise<void> {
  const states = () =>
    onPrimary(living, async (client) => {
      const [rows] = await client.query<RowDataPacket[]>(
        "SELECT CONCAT(event_name, ' ', status) AS state FROM information_schema.events ORDER BY 1",
      );
      return rows.map(({ state }) => state).join();
    });
  await living.until('scheduled events run on the primary', async () => {
    return (await states().catch(() => '')) === 'rests DISABLED,runs ENABLED';
  });
}

export async function onPrimary<Result>(
  living: RunningCluster,
  run: (client: Connection) => Promise<Result>,
): Promise<Result> {
  const [endpoint = ''] = addressesOf([living.pod(living.leader())], 3306);
  const client = await connectAs(endpoint, 'root', password, 3000);
  try {
    return await run(client);
  } finally {
    client.destroy();
  }
}

function connectAs(
  endpoint: string,
  user: string,
  own: string,
  connectTimeout: number,
  ssl: SslOptions | null = { rejectUnauthorized: false },
): Promise<Connection> {
  const [host = '', port] = endpoint.split(':');
  return createConnection({
    host,
    port: Number(port),
    user,
    password: own,
    connectTimeout,
    ...(ssl ? { ssl } : { allowPublicKeyRetrieval: true }),
  });
}

/** The driver only half-closes its socket, which then stays open if the server's node has lost power. */
function closeSocket(client: Connection): void {
  client.destroy();
  (client as unknown as { connection: { stream: { destroy(): void } } }).connection.stream.destroy();
}

function connectServer(
  endpoint: string,
  { timeoutMs: timeout, tls }: Parameters<Lifecycle['connect']>[1],
): Store {
  let connected: Promise<Connection> | undefined;
  const ask = async (sql: string, values: string[] = []) => {
    connected ??= connectAs(endpoint, 'root', password, timeout, tls ? { ca: tls.authority } : null);
    const [rows] = await (await connected).query<RowDataPacket[]>({ sql, values, timeout });
    return rows as { key: string; value: string }[];
  };
  let hasTable = false;
  const change = async (sql: string, values: string[]) => {
    if (!hasTable) {
      await ask('CREATE DATABASE IF NOT EXISTS life');
      await ask('CREATE TABLE IF NOT EXISTS life.kept (`key` VARCHAR(200) PRIMARY KEY, value TEXT)');
    }
    hasTable = true;
    await ask(sql, values);
  };
  return {
    put: (key, value) => change('INSERT INTO life.kept VALUES (?, ?)', [key, value]),
    delete: (key) => change('DELETE FROM life.kept WHERE `key` = ?', [key]),
    async range(prefix) {
      // Only a writable member is sure to have all acknowledged writes.
      await change('DELETE FROM life.kept WHERE `key` = ?', ['']);
      return ask('SELECT `key`, value FROM life.kept WHERE LEFT(`key`, ?) = ?', [
        String(prefix.length),
        prefix,
      ]);
    },
    close: () => void connected?.then(closeSocket).catch(() => undefined),
  };
}
