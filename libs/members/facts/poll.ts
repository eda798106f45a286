import type { Look } from '../../reconciler/contract.ts';
import { addressOf } from '../names.ts';
import type { Facts } from './facts.ts';

/** How the members of a cluster at rest are asked. */
export interface Looking<Said> {
  /** If absent, members are asked by their IP alone. */
  port?: number;
  /** What the member at `host:port` says, as it stands in facts. */
  ask(address: string, signal: AbortSignal): Promise<Said>;
  /** Whether an answer tells all that matters of its member. */
  isWell(said: Said): boolean;
  /** Clients find the primary by a label that Quorate moves, so it is asked more often. */
  watchesPrimary?: true;
}

/**
 * Whether all members of a cluster at rest answer as they did. All else that a pass observes is watched.
 */
export const lookAt = <Said>({ port, ask, isWell, watchesPrimary }: Looking<Said>): Look<Facts<Said>> => ({
  answers({ pods, claims, services, budgets, password, binding, certificates, loaders, members }) {
    // What could not be read may have changed by then, and its event has had its pass.
    if (![claims, services, budgets, password, binding, certificates].every((read) => read?.ok !== false))
      return undefined;
    // No event tells when a Secret comes.
    if (certificates?.ok && Object.values(certificates.value.found).includes(null)) return undefined;
    // Nor does one tell how far a pod is that brings a backup in.
    if (loaders && (!loaders.ok || loaders.value.length > 0)) return undefined;
    if (!pods.ok || pods.value.length === 0) return undefined;
    const answers = pods.value.flatMap(({ name, ip, ready, deleting }) => {
      const answer = members[name];
      if (answer === undefined || !isWell(answer) || ip === null || !ready || deleting) return [];
      return [[name, { address: port === undefined ? ip : addressOf(ip, port), answer }] as const];
    });
    return answers.length === pods.value.length ? Object.fromEntries(answers) : undefined;
  },
  ask,
  critical({ pods }) {
    if (!watchesPrimary || !pods.ok || pods.value.length < 2) return [];
    return pods.value.filter(({ role }) => role === 'primary').map(({ name }) => name);
  },
  isUnwatched: ({ users, password }) =>
    (users?.ok === true && Object.keys(users.value).length > 0) ||
    (password?.ok === true && password.value?.isGiven === true),
});
