/** What an engine and its servers may cost the process that calls them. docs/reference/limits.md states each. Pure. */

export const mebibyte = 1024 * 1024;

export const limits = {
  /** What one connection may receive. The metadata of 200,000 partitions has about a third of it. */
  connectionBytes: 32 * mebibyte,
  /** What all open connections of a process may have received. A worker has 512 MiB. */
  allConnectionsBytes: 128 * mebibyte,
  /** For SQL that a user wrote. A driver needs ten times the bytes of a short row to keep it. */
  initSqlBytes: 4 * mebibyte,
  /** The facts of an observation, or the answer to a poll, as JSON. 600 members that each report on all others have about 7 MiB. */
  factsBytes: 32 * mebibyte,
  /** An error message or a step's detail, in characters. */
  messageLength: 8192,
  observeMs: 90_000,
  stepMs: 8 * 60_000,
  /** A poll that takes longer only leads to a reconcile. */
  pollMs: 10_000,
  /** One call of a member's `Connection`, if its driver has only a timeout for each query. */
  memberCallMs: 60_000,
};

export const inMebibytes = (bytes: number): string => `${bytes / mebibyte} MiB`;
