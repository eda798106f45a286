import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Binding } from '../clients/driver.ts';
import { environment } from '../clients/start.ts';

export interface Pauses {
  /** The longest wait for a write, and the waiter's longest silence. */
  writeMs: number;
  waiterMs: number;
  /** The writes that the driver failed. */
  errors: number;
}

export const nodeClient = (engine: string, everyMs: number, ...rest: string[]): string[] => [
  ...[process.execPath, '--no-warnings', join(import.meta.dirname, '../clients/defaults/main.ts')],
  ...[engine, String(everyMs), ...rest],
];

/** A process that prints as clients/defaults/main.ts does, and what it has seen. */
export class DefaultClientProcess {
  lastWriteMs = 0;
  /** By handler, and for the waiter. `hasWorked` is unset until its first success. */
  readonly #last = new Map<string, { atMs: number; error?: string; hasWorked?: true }>();
  readonly #child: ChildProcess;
  readonly #startedMs = Date.now();
  #pauses: Pauses = { writeMs: 0, waiterMs: 0, errors: 0 };

  constructor([program = '', ...args]: string[], binding: Binding, tell: (line: string) => void) {
    // For a language without a JSON parser.
    const keys = Object.entries(binding).map(([key, value]) => [`BINDING_${key.replace(/\W/g, '_')}`, value]);
    const env = { ...environment(), ...Object.fromEntries(keys), BINDING: JSON.stringify(binding) };
    const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'inherit'], env, detached: true });
    this.#child = child;
    createInterface(child.stdout).on('line', (line) => this.#see(line, tell));
  }

  #see(line: string, tell: (line: string) => void): void {
    const [name = '', outcome, ...rest] = line.split(' ');
    const [text, last, isWaiter] = [rest.join(' '), this.#last.get(name), name === 'waiter'];
    if (outcome === 'started') this.#last.set(name, { atMs: Date.now() });
    else if (outcome === 'ok') {
      const field = isWaiter ? 'waiterMs' : 'writeMs';
      this.#pauses[field] = Math.max(this.#pauses[field], Number(text));
      if (!isWaiter) this.lastWriteMs = Date.now();
      if (Number(text) > 3000) tell(`${name} resumes after ${text} ms`);
      this.#last.set(name, { atMs: Date.now(), hasWorked: true });
    } else {
      if (name.startsWith('pool')) this.#pauses.errors++;
      if (![...this.#last.values()].some(({ error }) => error === text)) tell(line);
      if (last) last.error = text;
    }
  }

  /** Those that have had no success since then. */
  stuckSince(atMs: number, waiterLagMs = 0): string[] {
    if (this.#last.size === 0) return [`it has not started within ${Date.now() - this.#startedMs} ms`];
    return [...this.#last]
      .filter(([name, last]) => !last.hasWorked || last.atMs < atMs - (name === 'waiter' ? waiterLagMs : 0))
      .map(([name, { error = 'no answer' }]) => `${name}: ${error}`);
  }

  /** Since the last call. */
  takePauses(): Pauses {
    const pauses = this.#pauses;
    this.#pauses = { writeMs: 0, waiterMs: 0, errors: 0 };
    return pauses;
  }

  stop(): void {
    this.#child.stdin?.destroy();
  }
}
