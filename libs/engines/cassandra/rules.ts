import { passwordSecretName, withoutPassword } from '../../members/auth/password.ts';
import { claimFor, memberHost, ownPaths, type Rules, type Template } from '../../members/index.ts';
import type { Groups, MemberProcess, NewMember } from '../../members/rules.ts';
import { versions } from '../versions.ts';
import { agent } from './backup/agent.ts';
import { configText } from './config.ts';
import type { CassandraSaid } from './facts.ts';
import { begin, dataFolder, ports, tlsFolder } from './pod/start.ts';
import { app, type CassandraSpec, cassandraResource, mostMembers } from './resource.ts';
import { cassandraState, type Notes } from './state.ts';

/** The numbers of the members that it is to find. Where its own is among them, it begins the cluster. */
export type Start =
  | number[]
  /** Where whoever had its place was last, unless it has joined already; empty where it gets a new one. */
  | { peers: number[]; replaces: string };

/** What has to be known of Cassandra to make its members. */
export const cassandraRules: Rules<CassandraSpec, CassandraSaid, Start> = {
  name: 'cassandra',
  resource: cassandraResource,
  state: cassandraState,
  membersInState: ({ places = {} }: Notes) => Object.keys(places),
  versions: () => versions.cassandra,
  firstNumber: 1,
  mostMembers,
  isLoaded: true,
  template,
  process,
  serves: (said) => said.ok,
  // Each part of the data has copies at some members, and goes on while most of these are there.
  needed: (members) => Math.max(1, members - 1),
  // Another password is told to the database.
  takes: (text, before) => withoutPassword(text) === withoutPassword(before),
};

/** So many others are enough to find all. */
const mostSeeds = 3;

function template(spec: CassandraSpec): Template {
  const { version, image, members, storage, config, backup, password, users, pod = {}, paused } = spec;
  return {
    members,
    version,
    paused,
    pod,
    ports,
    users,
    backup,
    groups: groupsOf(spec),
    password: { ...password, members: true },
    user: app,
    replaceAfter: spec.replaceAfter,
    imageOf: (tag) => `${image}:${tag}`,
    ...claimFor(storage),
    tlsOption: 'tls=true',
    config: { path: 'spec.config', text: configText(config) },
    paths: ownPaths,
  };
}

/** Members are dealt out over the racks in turn, so that none has much more than another while they join. */
function groupsOf({ racks, members, pod = {} }: CassandraSpec): Groups | undefined {
  if (!racks) return undefined;
  const own = racks.map(({ name, nodeSelector }) => [
    name,
    { pod: { ...pod, nodeSelector: { ...pod.nodeSelector, ...nodeSelector } } },
  ]);
  const wanted = Array.from({ length: members }, (_, index) => racks[index % racks.length]?.name ?? '');
  return { areCopies: true, wanted, own: Object.fromEntries(own) };
}

function process({
  cluster,
  number,
  start,
  template: { tls, group: rack = 'rack1' },
}: NewMember<CassandraSpec, Start>): MemberProcess {
  const { peers, replaces } = Array.isArray(start) ? { peers: start, replaces: '' } : start;
  const others = peers.filter((other) => other !== number).slice(0, mostSeeds);
  const client = { port: ports.client };
  return {
    command: [
      ...['bash', '-c', begin, 'cassandra'],
      others.map((other) => memberHost(cluster, other)).join(' '),
      // What is no flag, Kubernetes reads anew for each start. Rings of the same name would take each other's members in.
      ...['$(FIRST_START)', replaces, `${cluster.namespace}/${cluster.name}`, rack, agent],
    ],
    firstStart: peers.includes(number) ? 'begins' : '',
    variables: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      {
        name: 'MEMBERS_PASSWORD',
        valueFrom: { secretKeyRef: { name: passwordSecretName(cluster.name), key: 'members' } },
      },
    ],
    dataFolder,
    ...(tls?.members && { secrets: { [tlsFolder]: tls.members.files.secret } }),
    takesCommands: true,
    // It listens when it has joined.
    readinessProbe: { tcpSocket: client, periodSeconds: 2, timeoutSeconds: 3 },
    // However long it takes to get its share of the data.
    startupProbe: {
      tcpSocket: client,
      periodSeconds: 1,
      timeoutSeconds: 3,
      failureThreshold: 1_000_000,
    },
    livenessProbe: { tcpSocket: client, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 },
    // It writes what it has in memory before it ends.
    endsWithinSeconds: 120,
  };
}
