import { withPlaceholder } from './advice.ts';
import { type Disruption, downTogether, failovers, replacements, restarts } from './disruptions.ts';
import { type Finding, type Rule, some } from './finding.ts';
import { conditionOf, flatten, isCurrent, isTrue, type Seen, serverOf } from './objects.ts';
import type { Outage } from './outage.ts';

/** The checks that hold at every moment of a history. */

export interface Moment {
  atMs: number;
  /** `undefined` while the API server or DNS is down: the status cannot be written, or says nothing about clients. */
  resource: Seen | undefined;
  members: Seen[];
  binding: Record<string, string>;
  /** Set while the client's writes fail. */
  outage: Outage | undefined;
  /** The cluster's Services were deleted and created again. */
  hasNewServices?: boolean;
  /** While a member is short of CPU: the last write of the applications with default settings, which have no timeout. */
  slowWriteMs?: number | undefined;
  /** What does not work in the applications with default settings. */
  stuck?: string[];
  /** The members when the round began. Unset until the cluster has formed, and its clients write. */
  before?: Seen[] | undefined;
  /** What the round's steps are a reason for. */
  calledFor: ReadonlySet<Disruption>;
  /** The members that its faults have hit. */
  hit: ReadonlySet<string>;
  /** There was at most one fault, and nothing that is documented to stop writes. */
  mustServe: boolean;
  /** The settings that the spec asks for, and those that each member last reported. */
  settings: { wanted: Record<string, string>; running: Record<string, Record<string, string>> };
  /** The members when the window closed. Unset once something has happened that may disrupt them. */
  undisturbed: Seen[] | undefined;
  /** The member whose disk hangs or has failed. */
  badDisk?: string | undefined;
  /** The pod that cannot reach the IPs of its peers. */
  isolated?: { uid: string | undefined; peers: string[] } | undefined;
}

interface Invariant {
  rule: Rule;
  /** How long a violation may last. */
  graceMs: number;
  applies(moment: Moment): unknown;
  violation(moment: Moment): string | false | undefined;
}

const failing = ({ atMs, outage }: Moment): string | undefined =>
  outage && `writes fail for ${Math.round((atMs - outage.sinceMs) / 1000)} s: ${outage.error}`;

const withoutWriteMs = ({ atMs, outage, slowWriteMs = 0 }: Moment): number =>
  outage ? atMs - Math.max(outage.sinceMs, slowWriteMs) : 0;

/** CoreDNS caches the IP of a deleted Service, and then that it does not exist. */
const dnsTtlMs = 30_000;
const awaitsDns = ({ outage, hasNewServices = false }: Moment): boolean =>
  hasNewServices || /getaddrinfo/.test(outage?.error ?? '');

const needless = (disruption: Disruption, seen: (moment: Moment) => string[]): Invariant => ({
  rule: `needless-${disruption}`,
  graceMs: 0,
  applies: ({ before, calledFor }) => before && !calledFor.has(disruption),
  violation: (moment) => some(seen(moment)),
});

const invariants: Invariant[] = [
  { rule: 'writes-stopped', graceMs: 60_000, applies: ({ mustServe }) => mustServe, violation: failing },
  {
    rule: 'connection-stuck',
    graceMs: 20_000,
    applies: ({ outage }) => !outage,
    violation: ({ stuck = [] }) =>
      stuck.length > 0 && `new connections work, but not those with default settings: ${some(stuck, 5)}`,
  },
  {
    // Together 30 s. The second half lets endpoints and the client follow a cluster that has just returned.
    rule: 'available-untrue',
    graceMs: 15_000,
    applies: ({ resource }) => resource,
    violation: (moment) =>
      withoutWriteMs(moment) >= (awaitsDns(moment) ? dnsTtlMs : 15_000) &&
      isTrue(moment.resource, 'Available') &&
      `Available says "${conditionOf(moment.resource, 'Available')?.message}", but ${failing(moment)}`,
  },
  {
    rule: 'unavailable-untrue',
    graceMs: 30_000,
    applies: ({ resource, before, outage }) => resource && before && !outage,
    violation: ({ resource }) =>
      conditionOf(resource, 'Available')?.status === 'False' &&
      `every write commits, but Available says "${conditionOf(resource, 'Available')?.message}"`,
  },
  // PostgreSQL and Redis give up a silent replication link after a minute.
  {
    rule: 'ready-untrue',
    graceMs: 90_000,
    applies: ({ mustServe, isolated }) => mustServe && isolated,
    violation: readyThoughIsolated,
  },
  {
    // Drift may take a minute to be noticed, and the members are asked every few seconds.
    rule: 'spec-applied-untrue',
    graceMs: 70_000,
    applies: ({ resource }) => isCurrent(resource) && isTrue(resource, 'SpecApplied'),
    violation: (moment) => some(unapplied(moment)),
  },
  {
    rule: 'disk-unnamed',
    graceMs: 90_000,
    applies: ({ resource, mustServe, badDisk }) => mustServe && badDisk && isCurrent(resource),
    violation: ({ resource, members, badDisk }) =>
      members.some(({ metadata }) => metadata.name === badDisk) &&
      ['NoHindrance', 'MemberNotReady'].includes(conditionOf(resource, 'Degraded')?.reason ?? '') &&
      `the disk of ${badDisk} takes no writes, but Degraded says "${conditionOf(resource, 'Degraded')?.message}"`,
  },
  {
    rule: 'advice-fails',
    graceMs: 0,
    applies: ({ resource }) => resource,
    violation: ({ resource }) =>
      withPlaceholder((resource?.status?.conditions ?? []).map(({ message }) => message).join('\n')),
  },
  {
    rule: 'outside-window',
    graceMs: 0,
    applies: ({ undisturbed }) => undisturbed,
    violation: ({ undisturbed = [], members }) =>
      some([...restarts(undisturbed, members), ...failovers(undisturbed, members)]),
  },
  needless('failover', ({ before = [], members }) => failovers(before, members)),
  needless('replacement', ({ before = [], members }) => replacements(before, members)),
  needless('restart', ({ before = [], members, hit }) =>
    restarts(
      before.filter(({ metadata }) => !hit.has(metadata.name)),
      members,
    ),
  ),
  {
    rule: 'needless-restart',
    graceMs: 0,
    applies: ({ mustServe, calledFor, hit }) => mustServe && hit.size === 0 && !calledFor.has('replacement'),
    violation: ({ before = [], members }) => some(downTogether(before, members)),
  },
];

function readyThoughIsolated({ resource, members, isolated }: Moment): string | false {
  const pod = isolated && members.find(({ metadata }) => metadata.uid === isolated.uid);
  if (!pod || members.length < 2) return false;
  return (
    // A new pod has an IP that the firewall lets through.
    members.every((each) => each === pod || isolated.peers.includes(each.status?.podIP ?? '')) &&
    isTrue(resource, 'Ready') &&
    // MySQL's Ready only means Available, as with Oracle's operator.
    !['Reconciling', 'Stalled'].some((type) => isTrue(resource, type)) &&
    `${pod.metadata.name} reaches no other member, but the cluster is Ready`
  );
}

function unapplied({ resource, members, binding, settings }: Moment): string[] {
  // A stopped cluster has no member that could differ from its spec.
  if (members.length === 0) return [];
  const { tls, password, pod } = (resource?.spec ?? {}) as Record<
    string,
    Record<string, unknown> | undefined
  >;
  const differing = (name: string, wanted: unknown, running: unknown): string[] => {
    const has = new Map(flatten(running));
    return flatten(wanted)
      .filter(([key, value]) => has.get(key) !== value)
      .map(([key, value]) => `${name} has ${key}=${has.get(key)}, not ${value}`);
  };
  return [
    ...(tls && !tls['allowPlaintext'] && !binding['ca.crt'] ? ['clients connect without TLS'] : []),
    ...(password && !binding['password'] ? ['clients connect without a password'] : []),
    ...members.flatMap((member) => {
      const { name, labels } = member.metadata;
      const [running, resources] = [settings.running[name], serverOf(member)?.resources];
      return [
        ...differing(name, pod?.['labels'], labels),
        ...(running ? differing(name, settings.wanted, running) : []),
        ...(resources ? differing(name, pod?.['resources'], resources) : []),
      ];
    }),
  ];
}

export const rulesInForce = (moment: Moment): Rule[] =>
  invariants.filter(({ applies }) => applies(moment)).map(({ rule }) => rule);

export interface Monitor {
  /** The violations that have lasted too long. */
  judge(moment: Moment): Finding[];
  /** A violation has begun, and is still within its grace period. */
  isUndecided(): boolean;
}

export function createMonitor(): Monitor {
  const began = new Map<Invariant, number>();
  let isUndecided = false;
  return {
    judge(moment) {
      const findings = invariants.flatMap((invariant) => {
        const { rule, graceMs, applies, violation } = invariant;
        const evidence = applies(moment) ? violation(moment) : undefined;
        const sinceMs = began.get(invariant) ?? moment.atMs;
        if (evidence) began.set(invariant, sinceMs);
        else began.delete(invariant);
        return evidence && moment.atMs - sinceMs >= graceMs ? [{ rule, evidence }] : [];
      });
      const isOutageYoung = moment.outage !== undefined && moment.atMs - moment.outage.sinceMs < 30_000;
      isUndecided = isOutageYoung || began.size > findings.length;
      return findings;
    },
    isUndecided: () => isUndecided,
  };
}
