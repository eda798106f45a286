import type { Poll } from '../../reconciler/contract.ts';
import type { Facts, PodFact } from '../facts/facts.ts';
import { addressOf } from '../names.ts';

/** How the members of an idle cluster are polled. */
export interface PollOptions<MemberStatus> {
  /** If absent, members are asked by their IP alone. */
  port?: number;
  /** The answer of the member at `host:port`, in the format of the facts. */
  ask(address: string, signal: AbortSignal): Promise<MemberStatus>;
  /** Whether an answer covers everything relevant about its member. */
  isHealthy(report: MemberStatus): boolean;
  /** Clients find the primary by a label that Quorate moves, so it is polled more often. */
  watchesPrimary?: true;
}

/** Polls whether the members' answers have changed. Everything else that a reconcile observes is watched. */
export const pollMembers = <MemberStatus>({
  port,
  ask,
  isHealthy,
  watchesPrimary,
}: PollOptions<MemberStatus>): Poll<Facts<MemberStatus>> => ({
  answers({
    pods,
    claims,
    services,
    budgets,
    password,
    binding,
    certificates,
    loaders,
    source,
    members,
    tenants,
  }) {
    // An unreadable object may have changed, and its event is already consumed.
    if (
      ![claims, services, budgets, password, binding, certificates, tenants].every(
        (read) => read?.ok !== false,
      )
    )
      return undefined;
    // Creating a Secret triggers no event.
    if (certificates?.ok && Object.values(certificates.value.found).includes(null)) return undefined;
    // Neither does a loader pod's progress.
    if (loaders && (!loaders.ok || loaders.value.length > 0)) return undefined;
    // Nor the source pod's.
    if (source && (!source.ok || source.value.pod)) return undefined;
    if (!pods.ok || pods.value.length === 0) return undefined;
    const answers = pods.value.flatMap(({ name, ip, ready, deleting }) => {
      const answer = members[name];
      if (answer === undefined || !isHealthy(answer) || ip === null || !ready || deleting) return [];
      return [[name, { address: port === undefined ? ip : addressOf(ip, port), answer }] as const];
    });
    return answers.length === pods.value.length ? Object.fromEntries(answers) : undefined;
  },
  ask,
  mustAskAgain: ({ members }) => Object.keys(members).length > 0,
  critical: (facts) => (watchesPrimary ? primariesIn(facts).map(({ name }) => name) : []),
  watched: (facts) =>
    Object.fromEntries(
      (watchesPrimary ? primariesIn(facts) : []).flatMap(({ name, ip }) => {
        const answer = facts.members[name];
        if (answer === undefined || !isHealthy(answer) || ip === null) return [];
        return [[name, port === undefined ? ip : addressOf(ip, port)]];
      }),
    ),
  isPartlyRead: ({ hasUnreadUsers }) => hasUnreadUsers === true,
});

/** A single member has no failover. */
const primariesIn = ({ pods }: Facts): PodFact[] =>
  pods.ok && pods.value.length > 1 ? pods.value.filter(({ role }) => role === 'primary') : [];
