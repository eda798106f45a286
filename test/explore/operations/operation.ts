import type { Run } from '../run/run.ts';
import type { Step } from '../step.ts';

/** `pod` needs the four nodes, and hits one member. `nodes` needs them for itself, because every cluster on them is hit. */
export type Reach = 'pod' | 'nodes';

export interface Operation {
  reach?: Reach;
  /** The field that its step must have. */
  requires?: keyof Step;
  /** It ends a round, or judges one that has ended, and so begins none. */
  isCheck?: true;
  run(run: Run, step: Step): Promise<unknown>;
}
