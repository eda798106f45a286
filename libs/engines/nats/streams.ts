import { type Answer, answer, type Connect, type Facts, type ObserveContext } from '../../sdk/engine.ts';
import type { Member } from './client/client.ts';
import type { LostStreams } from './lost-streams.ts';
import type { StreamsFact } from './nodes.ts';
import { natsSpec } from './resource.ts';
import type { NatsMemberStatus } from './rules.ts';

/** Counts the streams of each member, but only while a member may have to be replaced. */
export async function observeStreams(
  { pods, claims, members, nodes, resource }: Facts<Answer<NatsMemberStatus>>,
  { signal, resource: object }: ObserveContext,
  connect: Connect<Member>,
): Promise<{ streams?: Answer<StreamsFact> }> {
  const all = pods.ok ? pods.value : [];
  const isNodeLost = Object.values(nodes).some(
    (node) => node.ok && (!node.value?.ready || node.value.outOfService),
  );
  const answering = all.filter(({ name }) => members[name]?.ok);
  const [first] = answering;
  const storage = natsSpec.safeParse(object?.['spec']).data?.storage;
  const isOfOtherStorage = (claims.ok ? claims.value : []).some(
    ({ name, asked }) =>
      asked && name in members && (asked.size !== storage?.size || asked.class !== storage?.class),
  );
  // Without a PVC, any restart or eviction is a replacement.
  const isDue = all.some(
    ({ name, claimName }) =>
      claimName === null || name === resource?.replace || resource?.disks?.faults[name],
  );
  if (!first || !(isNodeLost || isDue || isOfOtherStorage)) return {};
  const at = (ip: string | null) => connect(ip ?? '', AbortSignal.any([signal, AbortSignal.timeout(1500)]));
  const streams = await answer(async () => {
    const lists = await Promise.all(answering.map(({ ip }) => at(ip).streams()));
    const sizeOf = (some: string[][]) => new Set(some.flat()).size;
    const without = answering.map(({ name }, index) => [name, sizeOf(lists.toSpliced(index, 1))]);
    return {
      count: await at(first.ip).countStreams(),
      without: Object.fromEntries(without),
      held: sizeOf(lists),
    };
  });
  return { streams };
}

/** How many lost streams the status names. */
const maxNames = 5;

/** Finds the streams that no member has, but only while the meta group has a peer without a pod. */
export async function observeLostStreams(
  { pods, members }: Facts<Answer<NatsMemberStatus>>,
  { signal }: ObserveContext,
  connect: Connect<Member>,
): Promise<{ lostStreams?: Answer<LostStreams> }> {
  const all = pods.ok ? pods.value : [];
  const peers = Object.values(members).flatMap((report) => (report.ok && report.value.peers) || []);
  if (peers.every((peer) => all.some(({ name }) => name === peer.name))) return {};
  const answering = all.filter(({ name }) => members[name]?.ok);
  const at = (ip?: string | null) => connect(ip ?? '', AbortSignal.any([signal, AbortSignal.timeout(1500)]));
  const lostStreams = await answer(async () => {
    // The names come first, so that a stream that is created meanwhile does not look lost.
    const known = await at(answering[0]?.ip).streamNames();
    const held = new Set((await Promise.all(answering.map(({ ip }) => at(ip).streams()))).flat());
    const lost = known.filter((name) => !held.has(`$G.${name}`)).sort();
    return { count: lost.length, names: lost.slice(0, maxNames) };
  });
  return { lostStreams };
}
