import type { Tie } from '../../engine/contract.ts';
import type { PostgresSaid } from './said.ts';

/** A replica says whom it copies, and whether it hears that one. How far it is, it says only while it copies nobody. */
export function tie(said: PostgresSaid): Tie {
  if (!said.ok || said.value.isPrimary) return {};
  return { follows: said.value.follows ?? undefined, lag: said.value.isLinked ? undefined : 'cut off' };
}
