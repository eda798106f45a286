import type { Run } from '../run/run.ts';
import type { Step } from '../step.ts';

/** `volumes` needs the four nodes. `nodes` needs them for itself, because every cluster on them is hit. */
export type Reach = 'volumes' | 'nodes';

export interface Operation {
  reach?: Reach;
  /** The field that its step must have. */
  requires?: keyof Step;
  run(run: Run, step: Step): Promise<unknown>;
}
