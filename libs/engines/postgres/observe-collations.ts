import type { Connect } from './client/client.ts';
import type { PostgresFacts } from './facts.ts';

/** The status names the next ones once these are mended. */
const maxDatabases = 5;

/** Apart from the members' status, and only beside a serving primary, so that no failover waits for it. */
export async function observeCollations(
  { pods, members }: PostgresFacts,
  connect: Connect,
  signal: AbortSignal,
): Promise<Pick<PostgresFacts, 'staleCollations'>> {
  const answering = (pods.ok ? pods.value : []).flatMap((pod) => {
    const answer = members[pod.name];
    return pod.ip && answer?.ok ? { ...pod, ip: pod.ip, report: answer.value } : [];
  });
  const isCalm =
    answering.some(({ report }) => report.isPrimary) &&
    answering.every(({ report, deleting }) => !deleting && !report.isAwaited && !report.position);
  const found = await Promise.all(
    answering.map(async ({ name, ip, report }) => {
      // The target of a major upgrade rebuilds its own indexes.
      const mayAsk = isCalm && report.uncopied === undefined;
      const stale = await connect(ip, { timeoutMs: 2000, signal }).staleCollations?.(report.id, mayAsk);
      return stale?.length ? [[name, stale.slice(0, maxDatabases)] as const] : [];
    }),
  );
  return found.flat().length > 0 ? { staleCollations: Object.fromEntries(found.flat()) } : {};
}
