import type { RecordingEntry } from '../../../../libs/reconciler/recording.ts';
import type { Address, ClustersLine } from '../../model/answers.ts';

/** Where the page has its clusters from: a server, or a recording. */
export interface Source {
  /** The name of its file; `undefined` where it is live. */
  file: string | undefined;
  /** Tells of all clusters, and then of what changes. Throws where that ends before the signal is aborted. */
  clusters(signal: AbortSignal): AsyncIterable<ClustersLine>;
  /** The same for the records of one. `isWhole`: all that were stored have been told. */
  records(
    address: Address,
    signal: AbortSignal,
  ): AsyncIterable<{ entries: RecordingEntry[]; isWhole: boolean }>;
}
