import type { TestCluster } from '../../e2e/cluster.ts';
import type { Stage } from '../../e2e/stage.ts';
import type { Watched } from '../../e2e/watched.ts';
import type { Random } from '../../support/random.ts';
import type { EndState } from './end-state.ts';
import type { Lane } from './lane.ts';

/** The context of actions and checks: one case, on a lane, in its own namespace. */
export interface Scene {
  readonly lane: Lane;
  readonly stage: Stage;
  readonly watched: Watched;
  /** The only source of randomness in a case. */
  readonly random: Random;
  /** The created clusters, by name. */
  readonly subjects: Map<string, Subject>;
  /** The baseline end states by label; written by the sweep's undisturbed case. */
  readonly undisturbed: Map<string, EndState>;
  /** Whether this is that case. */
  readonly isUndisturbed: boolean;
  /** The writes of each scenario; filled by that case. */
  readonly writes: Map<string, string[]>;
  /** The outcome of each strike, for the report. */
  readonly struck: Struck[];
  /** Registers a cleanup that undoes a fault. Cleanups always run at the end of the case, in reverse order. */
  afterwards(repair: () => Promise<void>): void;
  /** Adds a line to the report. */
  remark(line: string): void;
}

/** A cluster and its desired state. */
export interface Subject {
  readonly cluster: TestCluster;
  readonly claims: boolean;
  /** 0 once it is deleted. */
  size: number;
  /** Set after an upgrade was requested. */
  version?: string;
  /** Whether a finalizer keeps its resource until nothing else is left. */
  held?: boolean;
}

/** A write of a scenario, and the fault injected at it. */
export interface Struck {
  scenario: string;
  number: number;
  write: string;
  how: string;
  /** The response to the late write of a stopped worker. */
  answer?: string;
}

/** The cluster of that name, or the only one. Throws where there is none. */
export function subjectOf({ subjects }: Scene, name: string): Subject {
  const subject = subjects.get(name);
  if (subject === undefined) throw new Error(`the plan has not made a cluster ${name} by then`);
  return subject;
}

/** The default cluster name. */
export const onlyCluster = 'a';

export const ownedKinds = 'pods,services,persistentvolumeclaims,poddisruptionbudgets';
