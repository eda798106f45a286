import { currentTimers } from '../../reconciler/timers.ts';
import { RecentlyUsed } from './expiring.ts';

/**
 * A member on a dead node costs every reconcile a full timeout, and a failover takes several reconciles. So after a
 * timeout, the member is awaited only briefly. The query continues, and an answer restores the full timeout.
 */

/** A failure that took this long was a timeout, in milliseconds. */
const timeoutMs = 900;
const briefMs = 200;
const rememberedMs = 5000;

const silent = new Map<string, { report: unknown; untilMs: number }>();

/** A member is taken for slow, and not for down, for this long after its first timeout. */
const slowMs = 10_000;

/** It outlasts a short freeze. */
const unresponsiveMs = 3000;

/** From the start of the first unanswered query to the end of the last, and how long the last one took. */
const silences = new RecentlyUsed<{ fromMs: number; toMs: number; lastMs: number }>();

/** Outside a reconcile, only this process's queries count. */
export function isUnresponsive(member: string): boolean {
  const silence = silences.get(member);
  if (!silence) return false;
  return (
    (currentTimers()?.lastedMs(`silence of ${member}`, silence.lastMs) ?? silence.toMs - silence.fromMs) >=
    unresponsiveMs
  );
}

export function isSlow(member: string): boolean {
  const silence = silences.get(member);
  if (!silence || silence.lastMs < timeoutMs) return false;
  const silentMs =
    currentTimers()?.lastedMs(`silence of ${member}`, silence.lastMs) ?? performance.now() - silence.fromMs;
  return silentMs - silence.lastMs < slowMs;
}

/** A router answers at once for a node that is gone. */
const hasNoRoute = (report: unknown): boolean => /E(HOST|NET)UNREACH/.test(JSON.stringify(report));

/** `member` names one pod at one address. */
export async function queryUnlessUnresponsive<MemberStatus>(
  member: string,
  ask: () => Promise<MemberStatus>,
  isAnswer: (report: MemberStatus) => boolean,
): Promise<MemberStatus> {
  const startedMs = performance.now();
  for (const [each, { untilMs }] of silent) if (untilMs < startedMs) silent.delete(each);
  const before = silent.get(member);
  const asked = ask().then((report) => {
    const nowMs = performance.now();
    const hasTimedOut = !isAnswer(report) && nowMs - startedMs >= timeoutMs;
    if (hasTimedOut || (!isAnswer(report) && hasNoRoute(report)))
      silences.set(member, {
        fromMs: silences.get(member)?.fromMs ?? startedMs,
        toMs: nowMs,
        lastMs: nowMs - startedMs,
      });
    else silences.delete(member);
    if (hasTimedOut) silent.set(member, { report, untilMs: nowMs + rememberedMs });
    else silent.delete(member);
    return report;
  });
  if (!before) return asked;
  const { promise: givenUp, resolve } = Promise.withResolvers<MemberStatus>();
  const timer = setTimeout(resolve, briefMs, before.report as MemberStatus);
  return Promise.race([asked, givenUp]).finally(() => clearTimeout(timer));
}
