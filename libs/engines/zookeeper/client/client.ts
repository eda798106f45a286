import type { TrustedName } from '../../../members/auth/credentials.ts';
import type { Connection, Connect as ConnectTo } from '../../../members/client/member-client.ts';
import { openSocket } from '../../../members/client/socket.ts';
import { zookeeperError } from '../errors.ts';
import { readServer, type ServerFact } from '../facts.ts';
import { ports } from '../pod/start.ts';
import { long, openSession, text, types } from './session.ts';

/** What is asked of one server, and told to it. */
export interface ZookeeperServer extends Connection<ServerFact> {
  /**
   * Makes these the members, each as a line of the configuration, where that is still the one of this number. Answers what is in
   * the way, if anything.
   */
  reconfigure(members: string[], configuration: string): Promise<string | undefined>;
}

export type Connect = ConnectTo<ZookeeperServer>;

/** Numbers for what passes by itself, or has changed since the server was asked. */
const obstacles: Record<number, string> = {
  [-13]: 'too few of these members have all data yet',
  [-14]: 'another change of the members is under way',
  [-103]: 'its members have changed meanwhile',
};

export const connectZookeeper: Connect = (ip, signal, { passwords, tls } = {}) => ({
  async look() {
    const [srvr, conf] = await Promise.all(['srvr', 'conf'].map((word) => command(ip, word, signal, tls)));
    const said = readServer(srvr ?? '', conf ?? '');
    if (!said) throw zookeeperError('ZOOKEEPER_LEADERLESS', ip);
    return said;
  },
  async reconfigure(members, configuration) {
    const session = await openSession(ip, ports.client, signal, tls);
    try {
      await session.authenticate(passwords?.password ?? '');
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
});

/** ZooKeeper answers a word of four letters, and closes the connection. */
export async function command(
  host: string,
  word: string,
  signal: AbortSignal,
  tls?: TrustedName,
): Promise<string> {
  const socket = openSocket(host, ports.client, signal, tls);
  socket.write(word);
  const blocks: Buffer[] = [];
  try {
    for await (const block of socket) blocks.push(block as Buffer);
  } catch (error) {
    throw zookeeperError('ZOOKEEPER_UNREACHABLE', host, {}, error);
  }
  return Buffer.concat(blocks).toString();
}
