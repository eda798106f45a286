import type { Connect } from './client/client.ts';
import type { PostgresFacts } from './facts.ts';

/** The status names the next ones once these are mended. */
const maxDatabases = 5;

/** Apart from the members' status, and only beside a serving primary, so that no failover waits for it. */
export async function observeCollations(
  { pods, members }: PostgresFacts,
  connect: Connect,
  signal: AbortSignal,
): Promise<Pick<PostgresFacts, 'staleCollations' | 'uncheckedCollations'>> {
  const answering = (pods.ok ? pods.value : []).flatMap((pod) => {
    const answer = members[pod.name];
    return pod.ip && answer?.ok ? { ...pod, ip: pod.ip, report: answer.value } : [];
  });
  const isCalm =
    answering.some(({ report }) => report.isPrimary) &&
    answering.every(({ report, deleting }) => !deleting && !report.isAwaited && !report.position);
  const checks = await Promise.all(
    answering.map(async ({ name, ip, image, report }) => {
      // The target of a major upgrade rebuilds its own indexes.
      const isMember = report.uncopied === undefined;
      const check = await connect(ip, { timeoutMs: 2000, signal }).staleCollations?.(
        report.id,
        isCalm && isMember,
      );
      const hasOtherImage = answering.some((other) => other.report.isPrimary && other.image !== image);
      const isUnchecked = isMember && hasOtherImage && check?.isComplete === false;
      return { name, stale: check?.stale.slice(0, maxDatabases) ?? [], isUnchecked };
    }),
  );
  const found = checks.flatMap(({ name, stale }) => (stale.length > 0 ? [[name, stale] as const] : []));
  const unchecked = checks.flatMap(({ name, isUnchecked }) => (isUnchecked ? name : []));
  return {
    ...(found.length > 0 && { staleCollations: Object.fromEntries(found) }),
    ...(unchecked.length > 0 && { uncheckedCollations: unchecked }),
  };
}
