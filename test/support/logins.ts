import { once } from 'node:events';
import { connect } from 'node:net';

/** The options with which NATS' own client logs in as a URL says. */
export function natsOptionsOf(url: string): { servers: string; user: string; pass: string } {
  const { host, username, password } = new URL(url);
  return { servers: host, user: username, pass: password };
}

/** The same server and login, through a link on another port. */
export const onPort = (url: string, port: number): string =>
  Object.assign(new URL(url), { port: String(port) }).href;

const requests = { nats: 'CONNECT {"verbose":false}\r\nPING\r\n', redis: 'PING\r\n' };

/** What a server on loopback answers to a ping without a login. */
export async function replyWithoutLogin(server: keyof typeof requests, port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1').setEncoding('utf8');
  await once(socket, 'connect');
  socket.write(requests[server]);
  let text = '';
  for await (const chunk of socket) {
    text += chunk;
    const reply = /^(?!INFO)(.+)\r\n/m.exec(text)?.[1];
    if (reply) return reply;
  }
  return text;
}
