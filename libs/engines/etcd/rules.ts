import { imageFor, type Rules, type Template } from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { binding } from './binding.ts';
import type { MemberFact } from './facts.ts';
import { health } from './health.ts';
import { clientPort, metricsPort, nameFromPeerUrls, peerPort } from './names.ts';
import { process, type Start } from './pod/start.ts';
import { tie } from './replication.ts';
import { type EtcdSpec, etcdResource, maxMembers } from './resource.ts';
import { etcdState } from './state.ts';
import { etcdStep } from './steps/builder.ts';

export const etcdRules: Rules<EtcdSpec, MemberFact, Start> = {
  name: 'etcd',
  binding,
  resource: etcdResource,
  state: etcdState,
  versions: () => versions.etcd,
  uid: 1000,
  metrics: { port: metricsPort },
  authField: 'spec.password',
  switchesOver: true,
  durability: { syncs: (_, { config }) => String(config?.['unsafe-no-fsync']) !== 'true' },
  health,
  steps: etcdStep.declarations,
  rotatesMembersPassword: true,
  firstNumber: 1,
  podFields: ['repository'],
  returningStart: { as: 'returning' },
  mostMembers: maxMembers,
  copiesSource: true,
  // Users of the coreos etcd-operator select by these.
  labels: (cluster, member) => ({
    app: 'etcd',
    etcd_cluster: cluster.name,
    ...(member !== undefined && { etcd_node: member }),
  }),
  formerLabels: ({ name }) => ({ app: 'etcd', etcd_cluster: name }),
  versionAnnotation: 'etcd.version',
  template,
  listed: ({ members }) =>
    members.ok ? members.value.map(({ peerUrls }) => nameFromPeerUrls(peerUrls)) : undefined,
  tie,
  refusesWrites: ({ status }) => status.ok && status.value.alarms.length > 0,
  role({ status }) {
    if (!status.ok) return undefined;
    const { isLearner, leaderId, memberId } = status.value;
    return isLearner ? 'learner' : leaderId === memberId ? 'leader' : 'follower';
  },
  process,
};

/** The version as in the image's tag, without the "v". */
const plainVersion = (version: string): string => version.replace(/^v/, '');

function template(spec: EtcdSpec): Template {
  const { size, repository, version, paused, backup, storage, config, password, pod = {} } = spec;
  const { etcdEnv, persistentVolumeClaimSpec, ClusterDomain, env = [], ...rest } = pod;
  const { busyboxImage: _unused, DNSTimeoutInSecond: _unusedToo, ...passedOn } = rest;
  return {
    version: plainVersion(version),
    replaceAfter: spec.replaceAfter,
    ...imageFor(repository, (tag) => `v${tag}`),
    members: size,
    paused,
    backup,
    ports: { client: clientPort, peer: peerPort },
    scheme: 'http',
    // Without `spec.password`, a Secret that is left from it is only for disabling authentication.
    password: password ? { ...password, members: true } : { members: 'only' },
    ...(password && { user: 'root' }),
    pod: { ...passedOn, env: [...env, ...(etcdEnv ?? [])] },
    claim: persistentVolumeClaimSpec,
    maxSize: storage?.max,
    keepAfterDelete: storage?.keepAfterDelete?.toString(),
    settings: { 'spec.pod.ClusterDomain': ClusterDomain, 'spec.config': config },
    paths: {
      version: 'spec.version',
      image: 'spec.repository',
      variables: env.length > 0 ? 'spec.pod.env, spec.pod.etcdEnv' : 'spec.pod.etcdEnv',
      claim: 'spec.pod.persistentVolumeClaimSpec',
      certificates: 'spec.TLS',
    },
  };
}
