import type { Finding } from './finding.ts';

/** See workloads/canaries.ts. */
export interface Note {
  canary: string;
  caller: string;
}

/** The calls with more rights than the owner has, in a log or an error. */
export const gainsIn = (text: string): Note[] =>
  [...text.matchAll(/canary (\w+) was called by ([\w@%-]+), which has more rights/g)].map(
    ([, canary = '', caller = '']) => ({ canary, caller }),
  );

/** Check 6: the canaries are in every history from its start, so each operation runs over them without being listed. */
export const judgeCanaries = (place: string, text: string): Finding[] =>
  gainsIn(text).map(({ canary, caller }) => ({
    rule: 'right-gained',
    evidence: `the canary "${canary}" of a database's owner ran as ${caller}, says ${place}`,
  }));
