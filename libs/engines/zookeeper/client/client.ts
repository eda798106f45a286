import {
  type Connection,
  type Connect as ConnectTo,
  type OwnLogin,
  openSocket,
  ownLoginOf,
  type Progress,
  readingOfProgress,
  type TrustedName,
  withEitherPassword,
} from '../../../sdk/engine.ts';
import { isZookeeperError, zookeeperError } from '../errors.ts';
import { readServer, type ServerFact } from '../facts.ts';
import { ports } from '../pod/start.ts';
import { protectRoot } from './root-acl.ts';
import { logIn } from './sasl.ts';
import { long, openSession, type Session, text, types } from './session.ts';
import { volumeOf } from './volume.ts';

/** The admin client for one server. */
export interface ZookeeperServer extends Connection<ServerFact> {
  /**
   * Replaces the membership with these server lines, if the config version still matches. Returns the reason if it
   * cannot.
   */
  reconfigure(members: string[], configuration: string): Promise<string | undefined>;
  /** See root-acl.ts. */
  protectRoot(isProtected: boolean): Promise<void>;
}

export type Connect = ConnectTo<ZookeeperServer>;

/** Error codes for transient failures and stale preconditions. */
const obstacles: Record<number, string> = {
  [-13]: 'too few members of the new configuration have synced',
  [-14]: 'another reconfig is in progress',
  [-103]: 'the membership has changed',
};

export const connectZookeeper: Connect = (ip, signal, { passwords, tls } = {}) => ({
  async look() {
    const [srvr, conf] = await Promise.all(['srvr', 'conf'].map((word) => command(ip, word, signal, tls)));
    const report = readServer(srvr ?? '', conf ?? '');
    if (!report) throw zookeeperError('ZOOKEEPER_LEADERLESS', ip);
    return report;
  },
  volume: () => volumeOf(ip, signal, tls, (word) => command(ip, word, signal, tls)),
  disk: async (hasAnswered) =>
    hasAnswered ? readingOfProgress(ip, syncProgressOf(await command(ip, 'mntr', signal, tls))) : undefined,
  async reconfigure(members, configuration) {
    const session = await openAsSuper(ip, ownLoginOf(passwords), signal, tls);
    try {
      const { code } = await session.request(
        types.reconfigure,
        Buffer.concat([text(null), text(null), text(members.join('\n')), long(BigInt(`0x${configuration}`))]),
      );
      if (code === 0 || obstacles[code]) return obstacles[code];
      throw zookeeperError('ZOOKEEPER_REFUSED', `${ip}: reconfig: error ${code}`);
    } finally {
      session.close();
    }
  },
  async protectRoot(isProtected) {
    const session = await openAsSuper(ip, ownLoginOf(passwords), signal, tls);
    await protectRoot(session, isProtected).finally(() => session.close());
  },
});

/** The thread that writes the transaction log takes its requests from a queue. An election empties that. */
function syncProgressOf(mntr: string): Progress {
  const counter = (name: string): string | undefined =>
    RegExp(`^zk_(?:${name})\\t(\\S+)`, 'm').exec(mntr)?.[1];
  // The Prometheus provider has the second name.
  const taken = counter('cnt_sync_processor_queue_time_ms|sync_processor_queue_time_ms_count');
  return {
    position: `${taken} ${counter('looking_count')}`,
    received: (taken && counter('sync_processor_request_queued')) ?? '',
  };
}

/** The error code with which a server ends a session that has not logged in. */
const loginRequired = -124;

export const isRefusal = (error: unknown): boolean => isZookeeperError(error, 'ZOOKEEPER_REFUSED');

/** A superuser's session that has synced with the leader. */
export const openAsSuper = (
  host: string,
  login: OwnLogin,
  signal: AbortSignal,
  tls?: TrustedName,
  port: number = ports.client,
): Promise<Session> =>
  withEitherPassword(login, isRefusal, (password) => openWith(host, password, signal, tls, port));

/** Logs in by SASL only if the server requires that. */
async function openWith(
  host: string,
  password: string | undefined,
  signal: AbortSignal,
  tls: TrustedName | undefined,
  port: number,
  isRequired = false,
): Promise<Session> {
  const session = await openSession(host, port, signal, tls);
  try {
    if (isRequired) await logIn(session, 'quorate', password ?? '');
    await session.authenticate(password ?? '');
    const { code } = await session.request(types.sync, text('/'));
    if (code === 0) return session;
    if (code !== loginRequired || isRequired)
      throw zookeeperError('ZOOKEEPER_REFUSED', `${host}: sync: error ${code}`);
  } catch (error) {
    session.close();
    throw error;
  }
  session.close();
  return openWith(host, password, signal, tls, port, true);
}

/** Sends a four-letter command. The server closes the connection after its reply. */
export async function command(
  host: string,
  word: string,
  signal: AbortSignal,
  tls?: TrustedName,
  port: number = ports.client,
): Promise<string> {
  const socket = openSocket(host, port, signal, tls);
  socket.write(word);
  const blocks: Buffer[] = [];
  try {
    for await (const block of socket) blocks.push(block as Buffer);
  } catch (error) {
    throw zookeeperError('ZOOKEEPER_UNREACHABLE', host, {}, error);
  }
  return Buffer.concat(blocks).toString();
}
