import { isError, messageOf } from '../../libs/errors/catalogue.ts';
import type { Lease, LeaseState } from '../../libs/kube/lease.ts';
import { holdLock, type Lock, type RenewResult } from '../../libs/queue/lock.ts';
import { wait } from '../../libs/service/backoff.ts';
import type { Log } from '../../libs/service/log.ts';
import { createHolderProbe, createPermits, shortDurationOf } from './lost-holder.ts';

/**
 * Leader election between a release's main pods and its standby. They have different queues, so the lock of a task cannot keep them
 * apart. A holder stops trusting the Lease after three quarters of its duration without a renewal. Others take it only after they have
 * seen it unchanged for the whole duration, each by its own clock, or after it was released. lost-holder.ts shortens that wait
 * after the loss of the holder's node.
 *
 * A holder on the minority side of a partition can repair nothing. It names the members that it cannot reach on the Lease, and hands
 * over only to a standby that does reach them. If both fail to connect, the Lease stays. If each reaches a cluster that the other
 * does not, they take turns.
 */

export interface Candidate {
  lease: Lease;
  /** Workers that share a queue share this name, too. */
  holder: string;
  /** It takes only a Lease that has lapsed, was released or is offered, and is asked to release it. */
  isStandby: boolean;
  durationMs: number;
  /** No other process holds it under that name, so a renewal needs no read, and takes half as long. */
  holdsAlone?: boolean;
  /** Its renewals name its addresses, so it may act only shortly after each. */
  namesAddresses?: boolean;
  /** An unhealthy candidate neither acquires nor renews the Lease. */
  isFit(): Promise<boolean>;
  /** Whether the network carries a connection to any of these addresses. */
  reaches(addresses: string[]): Promise<boolean>;
  log: Log;
}

export interface Term {
  /** Aborted when the Lease can no longer be trusted. */
  lock: Lock;
  /** Resolves once a reconcile may begin, or `task` is aborted. The signal that it returns ends the reconcile. */
  permit(task: AbortSignal): Promise<AbortSignal>;
  /** Another holder had the Lease, so this queue may have missed events. */
  isNew: boolean;
  /** Aborted when the holder must hand over: the standby to the main pods, or one that is cut off to the standby. */
  wanted: AbortSignal;
  /** A reconcile got no answer from these members. */
  suspect(addresses: string[]): void;
  /** Lets another take the Lease at once, unless the term has lapsed and nobody asks for it. Nothing may be written from then on. */
  release(): Promise<void>;
}

const help =
  "If NetworkPolicies are enforced, the chart value networkPolicies.apiServerPorts must list the API server's port.";

/** A turn lasts at least so many durations of the Lease, which is time for a failover. */
const turnDurations = 3;

/** Each is probed with every read of the Lease. */
const maxNamed = 90;

interface Seen {
  state: LeaseState | undefined;
  /** Since when it has been seen as it is. */
  sinceMs: number;
}

/**
 * A released Lease can be acquired at once, because its holder has stopped writing. In a drain, a wait would delay the switchover.
 * A standby's own release precedes its campaign, which leaves the main pods time to take the Lease.
 */
function afterRead(seen: Seen | undefined, state: LeaseState | undefined): Seen {
  if (seen && seen.state?.holder === state?.holder && seen.state?.renewTime === state?.renewTime) return seen;
  const isReleased = seen?.state?.holder && state?.holder === '' && state.renewTime !== undefined;
  return { state, sinceMs: isReleased ? Number.NEGATIVE_INFINITY : performance.now() };
}

/** Waits until it has the Lease; `undefined` if the signal is aborted before. */
export async function campaign(candidate: Candidate, signal: AbortSignal): Promise<Term | undefined> {
  const { lease, durationMs, log } = candidate;
  let seen: Seen | undefined;
  let problem: string | undefined;
  let isTurn = false;
  const holderProbe = createHolderProbe(candidate.reaches);
  for (; !signal.aborted; await wait(durationMs / 10, signal)) {
    try {
      const state = await lease.read();
      seen = afterRead(seen, state);
      // A standby clears the addresses when it releases the Lease.
      if (state?.holder) isTurn = state.holder !== candidate.holder && state.unreachable.length > 0;
      const unchangedMs = performance.now() - seen.sinceMs;
      const addresses = (candidate.isStandby && state?.holderAddresses) || [];
      const isHolderLost = unchangedMs >= shortDurationOf(durationMs) && holderProbe.isLost(addresses);
      holderProbe.probe(addresses, unchangedMs >= durationMs / 5);
      const term = await claim(candidate, state, unchangedMs >= durationMs || isHolderLost, isTurn);
      if (term) return term;
      problem = undefined;
    } catch (error) {
      if (isLostRace(error)) continue;
      // The holder cannot renew during an API outage either, so restart the timer.
      seen = undefined;
      if (problem === undefined)
        log.warn(
          { reason: messageOf(error), ...(isError(error, 'KUBE_UNREACHABLE') && { help }) },
          'the Lease cannot be read or written',
        );
      problem = messageOf(error);
    }
  }
  return undefined;
}

/** Takes the Lease if it is free, or asks for it if this candidate should have it. */
async function claim(
  candidate: Candidate,
  state: LeaseState | undefined,
  hasLapsed: boolean,
  isTurn: boolean,
): Promise<Term | undefined> {
  const { lease, holder, isStandby } = candidate;
  const isPreferred = state?.unreachable.length ? await candidate.reaches(state.unreachable) : !isStandby;
  const mayTake = isFree(state, hasLapsed, isPreferred, candidate);
  if (!(mayTake || isPreferred) || !(await candidate.isFit())) return undefined;
  if (!mayTake) {
    if (state && !state.isWanted) await lease.want(holder);
    return undefined;
  }
  const sentAtMs = performance.now();
  await lease.write(state, holder, isStandby ? undefined : []);
  return termOf(candidate, sentAtMs, state, isTurn);
}

function isFree(
  state: LeaseState | undefined,
  hasLapsed: boolean,
  isPreferred: boolean,
  { holder, isStandby }: Candidate,
): boolean {
  // The holder may not have noticed the deletion yet.
  if (!state) return hasLapsed;
  // Until it was first held, a release without a Lease may still be running.
  if (isStandby && state.renewTime === undefined) return false;
  // A worker stays away from its fellows only if the standby can do better.
  if (state.holder === holder && (isStandby || isPreferred || !state.isWanted)) return true;
  return hasLapsed || (isPreferred && state.holder === '');
}

const isLostRace = (error: unknown): boolean =>
  isError(error, 'KUBE_CONFLICT') || isError(error, 'KUBE_EXISTS');

function termOf(
  { lease, holder, isStandby, durationMs, holdsAlone, namesAddresses, isFit, reaches, log }: Candidate,
  takenAtMs: number,
  taken: LeaseState | undefined,
  isTurn: boolean,
): Term {
  const wanted = new AbortController();
  /** One entry for each cluster. */
  const suspected = new Map<string, { addresses: string[]; untilMs: number }>();
  const offersFromMs = takenAtMs + (isTurn ? turnDurations * durationMs : 0);
  let isCutOff = false;
  /** What the last renewal has left. If it is outdated, the next write conflicts. */
  let written: LeaseState | undefined;

  async function ownUnreachable(): Promise<string[]> {
    const nowMs = performance.now();
    for (const [key, { untilMs }] of suspected) if (untilMs <= nowMs) suspected.delete(key);
    if (nowMs < offersFromMs) return [];
    const probed = [...suspected.values()].map(async ({ addresses }) =>
      (await reaches(addresses)) ? [] : addresses,
    );
    return (await Promise.all(probed)).flat().slice(0, maxNamed);
  }

  /** What the Lease names next. Another's addresses stay while this holder reaches them, which keeps that one away. */
  async function unreachableAfter(named: string[] = []): Promise<string[]> {
    const [wasCutOff, addresses] = [isCutOff, await ownUnreachable()];
    isCutOff = addresses.length > 0;
    if (isCutOff && !wasCutOff)
      log.warn({ addresses }, 'most members of a cluster are unreachable; offering the Lease');
    if (isStandby) {
      // The main pods ask for the Lease if it names no address, or one that they reach.
      const theirs = taken?.unreachable ?? [];
      return named.length > 0 && (await reaches(theirs)) ? [...new Set([...theirs, ...addresses])] : [];
    }
    if (isCutOff) return addresses;
    return named.length > 0 && !wasCutOff && (await reaches(named)) ? named : [];
  }

  async function writeIfHeld(next: string, attempts = 4, outdated?: LeaseState): Promise<RenewResult> {
    let state: LeaseState | undefined;
    try {
      [state, written] = [(holdsAlone && written) || (await lease.read()), undefined];
      if (state && state.holder !== holder) return 'lost';
      if (state?.isWanted && (isStandby || isCutOff)) wanted.abort();
      // Another worker has renewed it since the last attempt's read, which serves as well.
      const hasFellowRenewed = !holdsAlone && outdated && state && state.renewTime !== outdated.renewTime;
      if (hasFellowRenewed && next !== '' && !isCutOff) return 'renewed';
      // While the addresses stay, the standby would take the Lease that it has just released.
      if (next === '') await lease.write(state, next, isStandby ? [] : undefined);
      else written = await lease.write(state, next, await unreachableAfter(state?.unreachable));
      return 'renewed';
    } catch (error) {
      if (isLostRace(error) && attempts > 1) return writeIfHeld(next, attempts - 1, state);
      log.debug({ reason: messageOf(error) }, 'the Lease was not written');
      return 'unknown';
    }
  }
  const permits = createPermits(durationMs);
  permits.renewed(takenAtMs);
  async function renew(): Promise<RenewResult> {
    if (!(await isFit())) return 'unknown';
    const sentAtMs = performance.now();
    const result = await writeIfHeld(holder);
    if (result === 'renewed') permits.renewed(sentAtMs);
    return result;
  }
  const lock = holdLock(
    durationMs,
    takenAtMs,
    renew,
    (namesAddresses ? shortDurationOf(durationMs) : durationMs) / 4,
  );
  return {
    lock,
    async permit(task) {
      const ended = AbortSignal.any([task, lock.signal]);
      return namesAddresses ? AbortSignal.any([ended, await permits.next(ended)]) : ended;
    },
    isNew: taken?.holder !== holder,
    wanted: wanted.signal,
    suspect(addresses) {
      suspected.set(addresses.join(), { addresses, untilMs: performance.now() + 2 * durationMs });
    },
    async release() {
      const hasLapsed = lock.signal.aborted;
      lock.abort('the Lease was released');
      // A standby waits a whole duration after its own release. Under its own name it resumes at once.
      if (hasLapsed && !(await lease.read().catch(() => undefined))?.isWanted) return;
      await writeIfHeld('');
    },
  };
}
