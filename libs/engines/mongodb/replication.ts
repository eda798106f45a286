import type { Tie } from '../../reconciler/contract.ts';
import type { MongodbSaid } from './facts.ts';

export function tie(said: MongodbSaid): Tie {
  if (!said.ok || said.value.state === 'primary') return {};
  const { primary, isCurrent, behind } = said.value;
  if (primary === null) return { lag: 'cut off' };
  return { follows: primary, lag: isCurrent ? 'in step' : 'behind', behind };
}
