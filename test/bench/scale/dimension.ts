/** One row of `npm run bench -- scale`. It runs at a tenth of `size` and at `size`, each time in a new process. */
export interface Dimension {
  /** What grows, such as `Kafka partitions`. */
  name: string;
  size: number;
  /** In place of that tenth. */
  least?: number;
  /** Where the data is: `real` servers, or what stands in for them. */
  on: string;
  /** Creates so many, which is not measured. Returns the operations to measure, by name, in order. */
  prepare(count: number, opened: AsyncDisposableStack): Promise<Record<string, Operation>>;
}

/** Throws if its result is wrong. May return the size of what it made, in bytes. */
export type Operation = () => Promise<number | undefined>;
