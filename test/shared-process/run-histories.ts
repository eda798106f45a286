import { historiesTimeoutMs, simulationTests } from '../release-parts.ts';
import { runFiles } from './run-files.ts';

/** Runs every second file of simulated histories. Two processes share them, one for each core. */
export function runHalfOfHistories(half: 1 | 2): void {
  const files = simulationTests.filter((_, index) => index % 2 === half - 1);
  runFiles(`simulated histories, part ${half} of 2`, files, historiesTimeoutMs);
}
