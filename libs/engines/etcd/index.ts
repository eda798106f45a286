import { resourceTypes } from '../../kube/object.ts';
import { observe, type Questions } from '../../members/facts/observe.ts';
import { lookAt } from '../../members/facts/poll.ts';
import { addressOf, type ClusterName, memberHost, memberNumber } from '../../members/names.ts';
import { aheadOf } from '../../members/simulator/forecast.ts';
import { type CertificateFiles, clientFiles } from '../../members/tls/certificates.ts';
import { type ReadSecret, readCertificates, secretReader } from '../../members/tls/read.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { copying } from './backup/index.ts';
import { type ClientTls, type Connect, connectEtcd } from './client/client.ts';
import { askMember } from './client/facts.ts';
import { example } from './example.ts';
import type { EtcdFacts, MemberFact } from './facts.ts';
import { clientPort } from './names.ts';
import { planner } from './planner.ts';
import { type EtcdSpec, etcdSpec } from './resource.ts';
import { etcdRules } from './rules.ts';
import { etcdLikeness } from './simulator/simulator.ts';
import { etcdSteps } from './steps/index.ts';
import { filesOf, tlsAsked } from './tls.ts';

/** The engine on members that are reached this way; in simulated worlds they are a likeness of etcd. */
export function etcdBy(connectTo: Connect): Engine<EtcdSpec, EtcdFacts> {
  /** By address, as the last observation found them: how those are spoken to that speak TLS to clients. */
  const secured = new Map<string, ClientTls>();
  const connect: Connect = (endpoint, options) =>
    connectTo(endpoint, { ...options, tls: secured.get(endpoint) });
  const ask = askMember(connect);
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    async observe(context) {
      const { key, resource } = context;
      const read = secretReader(etcdRules, context);
      const spec = etcdSpec.safeParse(resource?.['spec']).data;
      const questions: Questions<MemberFact> = {
        async ask({ name, ip, tls }, { signal }) {
          const endpoint = addressOf(ip, clientPort);
          const found = tls?.clients && (await clientTls(tls.clients.own, key, name, read));
          if (found) secured.set(endpoint, found);
          else secured.delete(endpoint);
          return ask(endpoint, signal);
        },
        isAnswer: ({ status }) => status.ok,
        async authority(pods) {
          const files = clientFiles(pods, spec && tlsAsked(spec, key.name).clients?.own);
          return files && (await read(files.secret))?.[files.authority];
        },
      };
      const facts = await observe(etcdRules, questions, context);
      const files = spec ? filesOf(spec, key.name, facts.pods.ok ? facts.pods.value : []) : [];
      const certificates = await readCertificates(etcdRules, files, context, read);
      return { ...facts, ...(certificates && { certificates }) };
    },
    look: lookAt({
      ...{ port: clientPort, ask },
      isWell: ({ status, quorum, members }) => status.ok && quorum.ok && members.ok,
    }),
    steps: etcdSteps(connect),
    simulate: (observed) =>
      aheadOf(observed, () => {
        const likeness = etcdLikeness();
        return { engine: etcdBy(likeness.connect), likeness };
      }),
  };
}

/** How to come to this member; `undefined` where the Secret for that is gone, and no member will answer. */
async function clientTls(
  files: CertificateFiles,
  cluster: ClusterName,
  member: string,
  read: ReadSecret,
): Promise<ClientTls | undefined> {
  const entries = await read(files.secret).catch(() => undefined);
  if (!entries) return undefined;
  const [authority = '', certificate = '', key = ''] = [files.authority, files.certificate, files.key].map(
    (name) => entries[name],
  );
  return { authority, certificate, key, name: memberHost(cluster, memberNumber(cluster.name, member) ?? 0) };
}

/**
 * etcd, as data and functions. To learn how etcd is operated, read runbook.ts: the situations in the order in
 * which they are looked for, each in a file of `situations/`.
 */
export const engine = { ...etcdBy(connectEtcd), copying, example };
