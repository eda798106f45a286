import { messageOf } from '../errors/catalogue.ts';
import type { Engine } from './contract.ts';
import type { Decision } from './decision.ts';
import { digest } from './digest.ts';
import { runPoll } from './engine-calls.ts';
import { replay } from './replay.ts';

/**
 * A health poll replaces the reconcile of an idle cluster. A plan depends only on the spec, the facts and the time,
 * and every Kubernetes change triggers a reconcile. So if time is irrelevant, only the members can change the result,
 * and polling them needs no Kubernetes API call.
 */

/** The baseline of a health poll: a few hundred bytes of JSON that may be lost at any time. */
export interface PollBaseline {
  /** Each member's address and a digest of its answer, by name. Without one, only silence is a change. */
  members: Record<string, { address: string; said?: string | undefined }>;
  /** Members that are polled more often. */
  critical?: string[] | undefined;
}

/** Longer than anything that a plan waits for. */
const muchLaterMs = 24 * 3_600_000;

/**
 * The poll baseline from this reconcile. `undefined` if the cluster is not in steady state. A reconcile triggered by
 * an event never yields one: a later, timed reconcile must confirm the state first. Pure.
 */
export function baselineOf(engine: Engine, decision: Decision): PollBaseline | undefined {
  const { plan, error, approval, nowMs, wokenBy } = decision;
  if (wokenBy.length > 0) return undefined;
  if (!engine.look || !plan || plan.steps.length > 0 || error || approval?.state === 'accepted')
    return undefined;
  // The status of an outage changes with its age.
  if (plan.status?.conditions.some(({ type, status }) => type === 'Available' && status === 'False'))
    return undefined;
  const laterMs = Math.min(nowMs + muchLaterMs, (plan.dueAtMs ?? Number.POSITIVE_INFINITY) - 1);
  const later = replay(engine, { ...decision, nowMs: laterMs }, 'exactly');
  return later.outcome === 'equal' ? answersOf(engine, decision) : undefined;
}

/** The same in any state. Polls against it can only come between reconciles, and replace none. Pure. */
export function answersOf({ look }: Engine, { facts }: Decision): PollBaseline | undefined {
  const answers = facts ? look?.answers(facts) : undefined;
  if (answers === undefined) return undefined;
  const members = Object.entries(answers).map(
    ([name, { address, answer }]) => [name, { address, said: digest(answer) }] as const,
  );
  const critical = look?.critical?.(facts) ?? [];
  return { members: Object.fromEntries(members), ...(critical.length > 0 && { critical }) };
}

/** Only whether the critical members still answer, for a cluster that is too busy for `answersOf`. Pure. */
export function watchOf({ look }: Engine, { facts }: Decision): PollBaseline | undefined {
  const watched = Object.entries((facts && look?.watched?.(facts)) ?? {});
  if (watched.length === 0) return undefined;
  const members = watched.map(([name, address]) => [name, { address }] as const);
  return { members: Object.fromEntries(members), critical: watched.map(([name]) => name) };
}

export interface ChangedMember {
  name: string;
  /** It has failed to answer, as after the loss of its process or its node. A refused login is an answer. */
  isSilent: boolean;
}

/** A failure that took this long was a timeout. */
const timeoutMs = 900;

function isSilence(answer: unknown, tookMs: number): boolean {
  if (Object(answer).ok === true) return false;
  return tookMs >= timeoutMs || /E(HOST|NET)UNREACH|ECONNREFUSED/.test(JSON.stringify(answer) ?? '');
}

/** Polls all members in parallel, and returns those that changed, sorted by name. Throws the signal's reason on abort. */
export async function changedSince(
  { look }: Engine,
  baseline: PollBaseline,
  signal: AbortSignal,
): Promise<ChangedMember[]> {
  const startedMs = performance.now();
  const changes = Object.entries(baseline.members).map(async ([name, { address, said }]) => {
    if (!look) return [{ name, isSilent: false }];
    // The reconcile finds and records the cause.
    const answer = await runPoll(look, address, signal).catch((error: unknown) => ({
      failed: messageOf(error),
    }));
    if (digest(answer) === said) return [];
    const isSilent = isSilence(answer, performance.now() - startedMs);
    return said === undefined && !isSilent ? [] : [{ name, isSilent }];
  });
  const changed = (await Promise.all(changes)).flat().sort((a, b) => (a.name < b.name ? -1 : 1));
  signal.throwIfAborted();
  return changed;
}
