import type { Answer, Connect, Facts } from '../../sdk/engine.ts';
import type { DiskReading } from '../../sdk/plan.ts';
import type { Member } from './client/client.ts';
import type { NatsMemberStatus } from './rules.ts';

type Report = Answer<NatsMemberStatus> & { disk?: DiskReading; answersLate?: true };
type Members = Record<string, Report>;

/**
 * The members' answers, with what their peers know of a silent one. If a stream waits for its disk before its Raft log does,
 * the leader proposes nothing more and goes on sending heartbeats. No election follows, so that member must be fenced.
 */
export async function withStuckLeaders(
  { pods, members }: Pick<Facts, 'pods'> & { members: Members },
  connect: Connect<Pick<Member, 'leaders' | 'hasCpu'>>,
  signal: AbortSignal,
): Promise<Members> {
  const all = pods.ok ? pods.value : [];
  const silent = all.flatMap(({ name, ip }) => {
    const report = members[name];
    return report?.disk?.state === 'Waiting' && !report.answersLate
      ? { name, ip, report, waitedMs: report.disk.waitedMs }
      : [];
  });
  if (silent.length === 0) return members;
  const at = (ip: string | null) => connect(ip ?? '', AbortSignal.any([signal, AbortSignal.timeout(1500)]));
  const views = all
    .filter(({ name }) => members[name]?.ok)
    .map(({ ip }) =>
      at(ip)
        .leaders?.()
        .catch(() => []),
    );
  const leaders = (await Promise.all(views)).flat();
  const result = { ...members };
  for (const { name, ip, report, waitedMs } of silent)
    if (leaders.includes(name) && (await at(ip).hasCpu?.()))
      result[name] = {
        ...report,
        disk: { state: 'Waiting', waitedMs, position: 'leads', isSeenByPeers: true },
      };
  return result;
}
