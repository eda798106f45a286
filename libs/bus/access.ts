import { readFileSync } from 'node:fs';
import { type Authenticator, type ConnectionOptions, credsAuthenticator } from '@nats-io/transport-node';
import type { ServerAccess } from '../service/access.ts';

/**
 * If a `tls://` URL or certificates are set, the client never falls back to plaintext. Files are reread on every
 * connect, so that renewals take effect.
 */
export function connectionOptions(access: ServerAccess): ConnectionOptions {
  const urls = access.url.split(',').map((url) => new URL(url.trim()));
  const { credentialsPath, authorityPath, certificatePath, keyPath } = access;
  const isEncrypted =
    urls.some(({ protocol }) => protocol === 'tls:') ||
    authorityPath !== undefined ||
    certificatePath !== undefined;
  const tls = {
    ...(authorityPath !== undefined && { caFile: authorityPath }),
    ...(certificatePath !== undefined && { certFile: certificatePath }),
    ...(keyPath !== undefined && { keyFile: keyPath }),
  };
  return {
    servers: urls.map(({ host }) => host),
    ...identity(access, urls),
    ...(credentialsPath !== undefined && {
      authenticator: credentialsIn(credentialsPath),
    }),
    ...(isEncrypted && { tls }),
  };
}

/**
 * An authenticator that throws closes the client permanently. So the last content is used while the file is being
 * replaced.
 */
function credentialsIn(path: string): Authenticator {
  let known: Uint8Array | undefined;
  return (nonce) => {
    try {
      const found = readFileSync(path);
      const signed = credsAuthenticator(found)(nonce);
      known = found;
      return signed;
    } catch (error) {
      if (known === undefined) throw error;
      return credsAuthenticator(known)(nonce);
    }
  };
}

/** Settings override the URLs. In a URL, a user without a password is a token, as in NATS' own clients. */
function identity(
  { user, password, token }: ServerAccess,
  urls: URL[],
): Pick<ConnectionOptions, 'user' | 'pass' | 'token'> {
  if (token !== undefined) return { token };
  if (user !== undefined) return { user, ...(password !== undefined && { pass: password }) };
  const named = urls.find(({ username }) => username !== '');
  if (named === undefined) return {};
  const name = decodeURIComponent(named.username);
  return named.password === '' ? { token: name } : { user: name, pass: decodeURIComponent(named.password) };
}
