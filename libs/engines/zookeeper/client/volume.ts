import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as requestTls } from 'node:https';
import type { TrustedName } from '../../../sdk/engine.ts';
import { ofFiles, type VolumeReading } from '../../../sdk/engine.ts';
import { ports } from '../pod/start.ts';

/** The size of the snapshots and transaction logs, which share one directory. The AdminServer reports it. */
export async function volumeOf(
  host: string,
  signal: AbortSignal,
  tls?: TrustedName,
): Promise<VolumeReading | undefined> {
  const options = { host, port: ports.admin, path: '/commands/dirs', signal, agent: false };
  // An `import` of it would load Node's own undici into every service.
  const { request: requestPlain } = process.getBuiltinModule('node:http');
  const request = tls
    ? requestTls({ ...options, ca: tls.authority, servername: tls.name })
    : requestPlain(options);
  const [response] = (await once(request.end(), 'response')) as [IncomingMessage];
  const text = Buffer.concat(await response.toArray()).toString();
  const { datadir_size: bytes } = JSON.parse(text) as { datadir_size?: number };
  return bytes === undefined ? undefined : ofFiles(bytes);
}
