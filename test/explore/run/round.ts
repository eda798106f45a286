import type { Moment } from '../checks/moments.ts';
import type { Seen } from '../checks/objects.ts';
import type { Acknowledged } from '../checks/writes.ts';

/** What clients and the status showed in a round, before its faults were ended. */
export interface Measured {
  /** The longest time without a write. */
  pauseMs: number;
  isStillPaused: boolean;
  /** Acknowledged writes, also those within the RPO. */
  lost: number;
  reason: string | undefined;
  /** Writes per second of the step `saturate`. */
  rate: number | undefined;
}

/** What was done to a cluster since it was last Ready, and what the checks must therefore allow. */
export class Round {
  steps = 0;
  faults = 0;
  volumesLost = 0;
  lost = 0;
  rate: number | undefined;
  /** By condition, its last reason for being unhealthy. */
  readonly reasons: Record<string, string | undefined> = {};
  mayStopWrites = false;
  /** Quorate cannot run, or clients cannot reach even a healthy cluster. */
  isStatusStale = false;
  /** See `Moment.undisturbed`. */
  undisturbed: Seen[] | undefined;
  badDisk: string | undefined;
  isolated: Moment['isolated'];
  readonly nodesDown = new Set<string>();
  /** Each ends a fault. */
  readonly remedies: (() => unknown)[] = [];
  #lossSinceMs = Number.POSITIVE_INFINITY;

  addFaults(count: number): void {
    this.faults += count;
    this.undisturbed = undefined;
  }

  mayLoseSince(atMs: number): void {
    this.#lossSinceMs = Math.min(this.#lossSinceMs, atMs);
  }

  mayLose({ atMs, isVolatile }: Acknowledged): boolean {
    return atMs >= this.#lossSinceMs || (isVolatile === true && this.faults > 0);
  }

  /** Runs every remedy, the last one first, even if one of them fails. */
  async heal(): Promise<void> {
    this.badDisk = undefined;
    this.isolated = undefined;
    const remedy = this.remedies.pop();
    if (!remedy) return this.nodesDown.clear();
    try {
      await remedy();
    } finally {
      await this.heal();
    }
  }
}
