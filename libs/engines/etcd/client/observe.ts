import type { TrustedName } from '../../../members/auth/credentials.ts';
import type { MemberClient } from '../../../members/client/member-client.ts';
import type { Observing } from '../../../members/define-engine.ts';
import { type MemberQueries, observe } from '../../../members/facts/observe.ts';
import { memberHost, memberNumber } from '../../../members/index.ts';
import { addressOf, type ClusterName } from '../../../members/names.ts';
import { type CertificateFiles, clientFiles } from '../../../members/tls/certificates.ts';
import { type ReadSecret, readCertificates, secretReader } from '../../../members/tls/read.ts';
import type { ObserveContext } from '../../../reconciler/contract.ts';
import type { EtcdFacts, MemberFact } from '../facts.ts';
import { clientPort } from '../names.ts';
import { etcdSpec } from '../resource.ts';
import { etcdRules } from '../rules.ts';
import { filesOf, requestedTls } from '../tls.ts';
import { type Connect, connectEtcd } from './client.ts';
import { queryMember } from './facts.ts';

export const etcdClient: MemberClient<Connect, MemberFact> = {
  connect: connectEtcd,
  authenticated: (connect, credentials) => (endpoint, options) => {
    const { authority = '', name = '', pair } = credentials.get(endpoint)?.tls ?? {};
    const tls = pair && { authority, certificate: pair.cert, key: pair.key, name };
    return connect(endpoint, { ...options, tls });
  },
  ask: (connect, endpoint, signal) => queryMember(connect)(endpoint, signal),
};

/** Unlike other engines, etcd takes certificates from Secrets that the spec names, and each pod may use another one. */
export async function observeEtcd(
  context: ObserveContext,
  { ask, credentials }: Observing<Connect, MemberFact>,
): Promise<EtcdFacts> {
  const { key, resource } = context;
  const read = secretReader(etcdRules, context);
  const spec = etcdSpec.safeParse(resource?.['spec']).data;
  const questions: MemberQueries<MemberFact> = {
    async ask({ name, ip, tls }, { signal }) {
      const endpoint = addressOf(ip, clientPort);
      const found = tls?.clients && (await clientTls(tls.clients.own, key, name, read));
      if (found) credentials.set(endpoint, { tls: found });
      else credentials.delete(endpoint);
      return ask(endpoint, signal);
    },
    isAnswer: ({ status }) => status.ok,
    async authority(pods) {
      const files = clientFiles(pods, spec && requestedTls(spec, key.name).clients?.own);
      return files && (await read(files.secret))?.[files.authority];
    },
  };
  const facts = await observe(etcdRules, questions, context);
  const files = spec ? filesOf(spec, key.name, facts.pods.ok ? facts.pods.value : []) : [];
  const certificates = await readCertificates(etcdRules, files, context, read);
  return { ...facts, ...(certificates && { certificates }) };
}

/** `undefined` if the Secret is gone; the member then refuses the connection. */
async function clientTls(
  files: CertificateFiles,
  cluster: ClusterName,
  member: string,
  read: ReadSecret,
): Promise<TrustedName | undefined> {
  const entries = await read(files.secret).catch(() => undefined);
  if (!entries) return undefined;
  const [authority = '', cert = '', key = ''] = [files.authority, files.certificate, files.key].map(
    (name) => entries[name],
  );
  return {
    authority,
    pair: { cert, key },
    name: memberHost(cluster, memberNumber(cluster.name, member) ?? 0),
  };
}
