import { z } from 'zod';
import { until } from '../../support/wait.ts';
import { type Entry, readJournal, readStrike, spendStrike } from '../hook/journal.ts';
import { action } from '../vocabulary.ts';

/**
 * Brings back the struck worker. A killed one restarts. A stopped one resumes and sends its write late, and the
 * response is recorded. Fails if no worker was struck, unless `mayBeNone`.
 */
export const release = action(
  z.strictObject({
    /** The scenario's name in the report. */
    scenario: z.string().default('the plan'),
    mayBeNone: z.boolean().default(false),
  }),
  async ({ lane, struck, isUndisturbed, writes }, { scenario, mayBeNone }) => {
    // A worker that is struck from now on would stay down for the rest of the case.
    const isCalledOff = spendStrike(lane.hookFolder);
    if (!isCalledOff)
      await until('the strike is noted', () =>
        readJournal(lane.hookFolder).some(({ is }) => is === 'struck'),
      );
    const entries = readJournal(lane.hookFolder);
    if (isUndisturbed) writes.set(scenario, writesOf(entries));
    const strike = entries.find((entry) => entry.is === 'struck');
    if (strike === undefined) {
      if (mayBeNone) return;
      throw new Error(`no worker came to that write; there were ${writesOf(entries).join(', ') || 'none'}`);
    }
    const { number, worker: name } = strike;
    const write = writesOf(entries)[number - 1] ?? '';
    const worker = lane.workers.find((each) => each.name === name);
    if (worker === undefined) throw new Error(`there is no worker ${name}`);
    if (readStrike(lane.hookFolder)?.do === 'kill') {
      // It may have died too recently for us to have noticed.
      await worker.stop('SIGKILL');
      worker.start();
      struck.push({ scenario, number, write, how: 'killed' });
      return;
    }
    const answer = await until('the late write is answered', () => {
      // The worker notes the strike before it stops itself, so the first signal may come too early.
      worker.signal('SIGCONT');
      return readJournal(lane.hookFolder).find(
        (entry) => entry.is === 'answered' && entry.number === number && entry.worker === name,
      );
    });
    struck.push({
      scenario,
      number,
      write,
      how: 'stopped',
      answer: answer.is === 'answered' ? answer.answer : '',
    });
  },
);

const writesOf = (entries: readonly Entry[]): string[] =>
  entries.flatMap((entry) => (entry.is === 'sent' ? [entry.write] : []));
