import { createHash, randomBytes } from 'node:crypto';
import { zookeeperError } from '../errors.ts';
import { type Session, text, types } from './session.ts';

/** Fixed by ZooKeeper. */
const realm = 'zk-sasl-md5';
const uri = `zookeeper/${realm}`;

const md5 = (...parts: (string | Buffer)[]): Buffer =>
  parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest();

/** Logs in by SASL DIGEST-MD5 (RFC 2831). The server ends the session if the password is wrong. */
export async function logIn(session: Session, user: string, password: string): Promise<void> {
  async function exchange(token: string): Promise<string> {
    const { code, body } = await session.request(types.sasl, text(token));
    if (code !== 0) throw zookeeperError('ZOOKEEPER_REFUSED', `login as ${user}: error ${code}`);
    return body.subarray(4).toString();
  }
  const [, nonce = ''] = /nonce="([^"]*)"/.exec(await exchange('')) ?? [];
  const own = randomBytes(16).toString('hex');
  const isLatin1 = Buffer.from(password, 'latin1').toString('latin1') === password;
  const secret = md5(`${user}:${realm}:`, Buffer.from(password, isLatin1 ? 'latin1' : 'utf8'));
  const [first, second] = [md5(secret, `:${nonce}:${own}`), md5(`AUTHENTICATE:${uri}`)];
  const response = md5(`${first.toString('hex')}:${nonce}:00000001:${own}:auth:${second.toString('hex')}`);
  await exchange(
    `charset=utf-8,username="${user}",realm="${realm}",nonce="${nonce}",nc=00000001,cnonce="${own}",` +
      `digest-uri="${uri}",response=${response.toString('hex')},qop=auth`,
  );
}
