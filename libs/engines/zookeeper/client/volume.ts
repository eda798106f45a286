import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as requestTls } from 'node:https';
import type { TrustedName } from '../../../sdk/engine.ts';
import { ofFiles, type VolumeReading } from '../../../sdk/engine.ts';
import { ports } from '../pod/start.ts';

/** Before 3.8.4 and 3.9.2, each directory is reported with the size of the other (ZOOKEEPER-4730). */
const swapsSizes = /version: 3\.([5-7]\.\d+|8\.[0-3]|9\.[01])\b/;

/** The size of the snapshots and transaction logs. The AdminServer reports it. */
export async function volumeOf(
  host: string,
  signal: AbortSignal,
  tls: TrustedName | undefined,
  ask: (word: string) => Promise<string>,
): Promise<VolumeReading | undefined> {
  const options = { host, port: ports.admin, path: '/commands/dirs', signal, agent: false };
  // An `import` of it would load Node's own undici into every service.
  const { request: requestPlain } = process.getBuiltinModule('node:http');
  // Jetty refuses a Host header that the certificate does not cover.
  const request = tls
    ? requestTls({ ...options, ca: tls.authority, servername: tls.name, headers: { host: tls.name } })
    : requestPlain(options);
  const [response] = (await once(request.end(), 'response')) as [IncomingMessage];
  const text = Buffer.concat(await response.toArray()).toString();
  const { datadir_size: first, logdir_size: second = 0 } = JSON.parse(text) as {
    datadir_size?: number;
    logdir_size?: number;
  };
  if (first === undefined) return undefined;
  if (first === second || !/^data(Log)?Dir=\/log\//m.test(await ask('conf'))) return ofFiles(first);
  const [data, log] = swapsSizes.test(await ask('srvr')) ? [second, first] : [first, second];
  return { ...ofFiles(data), extra: { log: ofFiles(log) } };
}
