import { gainsIn } from '../workloads/canaries.ts';
import type { Finding } from './finding.ts';

/** Check 6: the canaries are in every history from its start, so each operation runs over them without being listed. */
export const judgeCanaries = (place: string, text: string): Finding[] =>
  gainsIn(text).map(({ canary, caller }) => ({
    rule: 'right-gained',
    evidence: `the canary "${canary}" of a database's owner ran as ${caller}, says ${place}`,
  }));
