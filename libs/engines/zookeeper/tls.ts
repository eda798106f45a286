import { type MemberTls, modeOf, onlyTls } from '../../sdk/plan.ts';
import { type Listening, tlsFolder, tlsPair } from './pod/start.ts';

/** The TLS settings for zoo.cfg. */
export function listenerSettings(tls: MemberTls | undefined): Listening {
  const mode = modeOf(tls);
  if (mode === 0) return { port: 'clientPort', settings: [] };
  const isOnly = mode === onlyTls;
  const stores = ['ssl', 'ssl.quorum'].flatMap((prefix) => [
    `${prefix}.keyStore.location=${tlsPair}`,
    `${prefix}.trustStore.location=${tlsFolder}/${tls?.members?.files.authority}`,
    `${prefix}.trustStore.type=PEM`,
  ]);
  return {
    port: isOnly ? 'secureClientPort' : 'clientPort',
    settings: [
      ...stores,
      'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
      'ssl.clientAuth=none',
      // All members share one certificate and this CA signs no other, so hostname verification adds nothing.
      'ssl.quorum.hostnameVerification=false',
      `sslQuorum=${mode > 1}`,
      ...['portUnification', 'client.portUnification', 'admin.portUnification'].map(
        (name) => `${name}=${!isOnly}`,
      ),
      `admin.forceHttps=${isOnly}`,
    ],
  };
}
