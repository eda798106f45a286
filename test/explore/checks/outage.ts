export interface Outage {
  sinceMs: number;
  error: string;
}

/** A write that gets through now and then ends no outage. */
const steadyWrites = 4;

/** What one writer has seen. */
export class Availability {
  outage: Outage | undefined;
  lastWriteMs: number;
  #streak = 0;

  constructor(startMs: number) {
    this.lastWriteMs = startMs;
  }

  failed(error: string): void {
    this.#streak = 0;
    this.outage = { sinceMs: this.outage?.sinceMs ?? this.lastWriteMs, error };
  }

  wrote(atMs: number): void {
    this.lastWriteMs = atMs;
    if (++this.#streak >= steadyWrites) this.outage = undefined;
  }
}
