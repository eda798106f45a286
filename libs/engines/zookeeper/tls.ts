import type { MemberTls } from '../../members/tls/certificates.ts';
import { modeOf, onlyTls } from '../../members/tls/modes.ts';
import { type Listening, tlsFolder, tlsPair } from './pod/start.ts';

/** What the configuration of a member says of its TLS. */
export function listeningWith(tls: MemberTls | undefined): Listening {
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
      // All members have one certificate, and only they have one of this authority. So a name would tell no more.
      'ssl.quorum.hostnameVerification=false',
      `sslQuorum=${mode > 1}`,
      ...['portUnification', 'client.portUnification', 'admin.portUnification'].map(
        (name) => `${name}=${!isOnly}`,
      ),
      `admin.forceHttps=${isOnly}`,
    ],
  };
}
