import {
  addressOf,
  type CertificateFiles,
  type ClusterName,
  type Credentials,
  clientFiles,
  type MemberClient,
  type MemberQueries,
  memberHost,
  memberNumber,
  type ObserveContext,
  type Observing,
  observe,
  type Passwords,
  type ReadSecret,
  RecentlyUsed,
  readCertificates,
  readPassword,
  resourceFact,
  secretReader,
  type TrustedName,
} from '../../../sdk/internal/engine.ts';
import type { EtcdFacts, MemberFact } from '../facts.ts';
import { clientPort } from '../names.ts';
import { etcdSpec } from '../resource.ts';
import { etcdRules } from '../rules.ts';
import { filesOf, requestedTls } from '../tls.ts';
import { type Connect, connectEtcd } from './client.ts';
import { queryMember } from './facts.ts';
import { type Login, ownUser } from './login.ts';

interface EtcdCredentials extends Credentials {
  login?: Login;
}

/** Each cluster's tokens, by the user and its members' password. */
const tokensBy = new RecentlyUsed<Login['tokens']>();

function loginAt(member: string, password: string, held: Passwords): Login {
  function as(user: string, given: string): Login {
    const key = `${user} ${password}`;
    const tokens = tokensBy.get(key) ?? new Map<string, string>();
    tokensBy.set(key, tokens);
    return { user, password: given, tokens, member };
  }
  return { ...as(ownUser, password), otherPassword: held.otherMembers, root: as('root', held.password) };
}

export const etcdClient: MemberClient<Connect, MemberFact> = {
  connect: connectEtcd,
  authenticated: (connect, credentials) => (endpoint, options) => {
    const { tls: trusted, login }: EtcdCredentials = credentials.get(endpoint) ?? {};
    const { authority = '', name = '', pair } = trusted ?? {};
    const tls = pair && { authority, certificate: pair.cert, key: pair.key, name };
    return connect(endpoint, { ...options, tls, login });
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
  const stored = resource && resourceFact(etcdRules, resource).notes;
  const hasPassword = spec?.password || (stored?.state === 'recorded' && 'passwordVersion' in stored.notes);
  const { fact, passwords, copied, ...ofSecrets } = hasPassword ? await readPassword(etcdRules, context) : {};
  const questions: MemberQueries<MemberFact> = {
    async ask({ name, ip, tls }, { signal }) {
      const endpoint = addressOf(ip, clientPort);
      const found = tls?.clients && (await clientTls(tls.clients.own, key, name, read));
      const held = passwords ?? copied;
      const login = held?.members === undefined ? undefined : loginAt(name, held.members, held);
      const known: EtcdCredentials = { tls: found, ...(login && { login }) };
      if (found || login) credentials.set(endpoint, known);
      else credentials.delete(endpoint);
      return ask(endpoint, signal);
    },
    isAnswer: ({ status }) => status.ok,
    password: passwords?.password,
    async authority(pods) {
      const files = clientFiles(pods, spec && requestedTls(spec, key.name).clients?.own);
      return files && (await read(files.secret))?.[files.authority];
    },
  };
  const facts = await observe(etcdRules, questions, context);
  const files = spec ? filesOf(spec, key.name, facts) : [];
  const certificates = await readCertificates(etcdRules, files, context, read);
  return {
    ...facts,
    ...(fact && { password: fact }),
    ...ofSecrets,
    ...(certificates && { certificates }),
  };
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
