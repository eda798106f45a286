import type { Tie } from '../../reconciler/contract.ts';
import type { PostgresSaid } from './facts.ts';

/** A replica says whom it copies, and whether it hears that one. How far behind it is, that one says. */
export function tie(said: PostgresSaid, name: string, all: Record<string, PostgresSaid>): Tie {
  if (!said.ok || said.value.isPrimary) return {};
  const follows = said.value.follows ?? undefined;
  if (!said.value.isLinked) return { follows, lag: 'cut off' };
  const primary = all[follows ?? ''];
  if (!primary?.ok) return { follows };
  const behind = primary.value.behind?.[name];
  // Who is still catching up is not among its copies.
  return { follows, lag: behind || !primary.value.copies.includes(name) ? 'behind' : 'in step', behind };
}
