import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from 'pg';
import { ownLoginIn, withEitherPassword } from '../../../sdk/internal/engine.ts';
import {
  type ActionTable,
  clientServiceName,
  entriesOf,
  type ObserveContext,
  passwordSecretName,
  resourceTypes,
} from '../../../sdk/internal/plan.ts';
import { ownRole } from '../account.ts';
import { tlsOptions } from '../client/connection.ts';
import { createClient, escapeIdentifier } from '../client/driver.ts';
import { clientPort } from '../pod/files.ts';
import { poolerFolder } from './objects.ts';

/** PgBouncer's admin console. */

export interface PoolerAddress {
  ip: string;
  /** The Secret with its certificate. */
  tlsSecret: string | null;
}

type Context = Pick<ObserveContext, 'key' | 'kube' | 'signal'>;
type Command = (text: string) => Promise<Record<string, string>[]>;

/** Also how long a switchover waits for open transactions. It must fit into the primary's preStop hook. */
const timeoutMs = 3000;

async function logIn({ ip, tlsSecret }: PoolerAddress, { key, kube, signal }: Context): Promise<Client> {
  const read = async (name: string) =>
    entriesOf(await kube.get(resourceTypes.secret, key.namespace, name, signal));
  const login = ownLoginIn(await read(passwordSecretName(key.name)));
  const authority = tlsSecret === null ? undefined : (await read(tlsSecret))['ca.crt'];
  const name = `${clientServiceName(key.name)}.${key.namespace}.svc`;
  // PgBouncer keeps the password of its start, and reports every failed login as a protocol violation.
  return withEitherPassword(
    login,
    (error) => Object(error).code === '08P01',
    async (password) => {
      const client = createClient({
        ...{ host: ip, port: clientPort, user: ownRole, password, database: 'pgbouncer' },
        ...{ connectionTimeoutMillis: 1000, query_timeout: timeoutMs },
        ...tlsOptions(authority === undefined ? undefined : { authority, name }),
      });
      // A lost connection also rejects its pending queries.
      client.on('error', () => undefined);
      await client.connect().catch((error: unknown) => {
        end(client);
        throw error;
      });
      return client;
    },
  );
}

const end = (client: Client): void => void client.end().catch(() => undefined);

/** By IP: the sessions that have paused a pooler. The same plan resumes it, and clients would wait for a new login. */
const kept = new Map<string, { client: Client; context: Context; expiry: NodeJS.Timeout }>();
const keptMs = 2000;

async function inConsole<Result>(
  address: PoolerAddress,
  context: Context,
  run: (command: Command) => Promise<Result>,
  { keepsSession = false } = {},
): Promise<Result> {
  const { ip } = address;
  const before = kept.get(ip)?.context === context ? kept.get(ip) : undefined;
  clearTimeout(before?.expiry);
  kept.delete(ip);
  const client = before?.client ?? (await logIn(address, context));
  const result = await run(async (text) => {
    context.signal.throwIfAborted();
    return (await client.query(text)).rows;
  }).catch((error: unknown) => {
    end(client);
    throw error;
  });
  const expire = (): void => {
    kept.delete(ip);
    end(client);
  };
  if (keepsSession) kept.set(ip, { client, context, expiry: setTimeout(expire, keptMs) });
  else end(client);
  return result;
}

/**
 * PgBouncer 1.18 cannot report a pause. So from before PAUSE until after RESUME, `conffile` has a second spelling of the path,
 * and a change that was interrupted is seen and finished.
 */
const useFile = (target: number, isSettled: boolean): string =>
  `SET conffile = '${poolerFolder}${isSettled ? '' : '/.'}/${target}.ini'`;

/** The member number that it routes to, or 0 for the Service. `held` if it may be paused, and `null` if it does not answer. */
export const targetOf = (address: PoolerAddress, context: Context): Promise<number | 'held' | null> =>
  inConsole(address, context, async (command) => {
    const file = (await command('SHOW CONFIG')).find(({ key }) => key === 'conffile')?.['value'] ?? '';
    const [, number] = RegExp(`^${poolerFolder}/(\\d+)\\.ini$`).exec(file) ?? [];
    return number === undefined ? 'held' : Number(number);
  }).catch(() => null);

export interface PausePoolers {
  poolers: PoolerAddress[];
}

export interface RoutePooler extends PoolerAddress {
  target: number;
  /** If set, the connections to any other server are ended. */
  primaryIp?: string;
}

/** PAUSE aborts a server login, which then counts as failed: after RESUME, that pool would refuse queries until its next login. */
async function awaitLogins(command: Command): Promise<void> {
  for (const endMs = performance.now() + 500; performance.now() < endMs; await sleep(5))
    if ((await command('SHOW POOLS')).every((pool) => Number(pool['sv_login']) === 0)) return;
}

/** After RELOAD, a server connection is closed only once its transaction ends. On a lost or hung server it never does. */
async function leaveFormerPrimary(command: Command, primaryIp: string): Promise<void> {
  const stuck = (await command('SHOW SERVERS')).filter(
    (server) => Number(server['close_needed']) === 1 && server['addr'] !== primaryIp,
  );
  if (stuck.length === 0) return;
  const clients = (await command('SHOW CLIENTS')).filter(({ link }) => stuck.some(({ ptr }) => ptr === link));
  // Before 1.24 a client has no id, and only all clients of a database can be disconnected.
  const kills = clients.map(({ id, database = '' }) =>
    id === undefined ? `KILL ${escapeIdentifier(database)}` : `KILL_CLIENT ${id}`,
  );
  for (const kill of new Set(kills)) await command(kill).catch(ignoring('not found'));
}

const ignoring =
  (text: string) =>
  (error: Error): void => {
    if (!error.message.includes(text)) throw error;
  };

export const poolerSteps = {
  /** Never fails: the switchover must not wait for a pooler, nor for a long transaction. */
  async pausePoolers({ poolers }: PausePoolers, context) {
    const pause = async (command: Command) => {
      await command(useFile(0, false));
      await awaitLogins(command);
      await command('PAUSE');
    };
    const results = await Promise.allSettled(
      poolers.map((each) => inConsole(each, context, pause, { keepsSession: true })),
    );
    const late = results.filter(({ status }) => status === 'rejected').length;
    return { outcome: 'done', ...(late > 0 && { detail: `${late} did not pause in time` }) };
  },

  routePooler: ({ target, primaryIp, ...address }: RoutePooler, context) =>
    inConsole(address, context, async (command) => {
      await command(useFile(target, false));
      await command('RELOAD');
      await command('RESUME').catch(ignoring('not paused'));
      if (primaryIp) await leaveFormerPrimary(command, primaryIp);
      // KILL pauses its database, and an earlier attempt may have ended right after it.
      for (const { name = '', paused } of await command('SHOW DATABASES'))
        if (Number(paused) === 1) await command(`RESUME ${escapeIdentifier(name)}`);
      await command(useFile(target, true));
      return { outcome: 'done' };
    }),
} satisfies ActionTable;
