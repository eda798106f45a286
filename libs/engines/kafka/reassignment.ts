import { hasLeader, isMoving, nameOf, type Partition, type Zones } from './facts.ts';

/** Plans partition reassignments. */

export interface Move {
  topic: string;
  index: number;
  /** The current and the target replicas. */
  before: number[];
  after: number[];
}

/** Small batches let a pause take effect quickly. */
export const maxMovesPerBatch = 50;

type Copies = Record<string, number>;

const zonesIn = (members: number[], zones: Zones): number =>
  new Set(members.flatMap((number) => zones[number] ?? [])).size;

/** The number of replicas on brokers other than these. */
export const replicasElsewhere = (copies: Copies, members: number[]): number =>
  Object.entries(copies).reduce(
    (sum, [number, each]) => sum + (members.includes(Number(number)) ? 0 : each),
    0,
  );

/**
 * The next batch of moves that drains all other brokers and balances these. A replica goes to the broker with the
 * fewest and keeps its position, including that of preferred leader. Balancing never reduces a partition's zone spread.
 * Zones count only once all brokers have one.
 */
export function nextMoves(partitions: Partition[], members: number[], known: Zones = {}): Move[] {
  // Otherwise the only broker with a zone would get every replica.
  const zones = members.every((number) => known[number] !== undefined) ? known : {};
  const ordered = partitions.filter(hasLeader).sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  const wanted = new Map(ordered.map((partition) => [partition, partition.wanted]));
  const copies = new Map(members.map((number) => [number, 0]));
  const add = (number: number, change: number) => {
    if (copies.has(number)) copies.set(number, (copies.get(number) ?? 0) + change);
  };
  for (const number of [...wanted.values()].flat()) add(number, 1);
  const byCopies = () => [...copies].sort((a, b) => a[1] - b[1] || a[0] - b[0]).map(([number]) => number);
  const replaced = (partition: Partition, from: number, to: number) =>
    (wanted.get(partition) ?? []).map((number) => (number === from ? to : number));
  const replace = (partition: Partition, from: number, to: number) => {
    wanted.set(partition, replaced(partition, from, to));
    add(from, -1);
    add(to, 1);
  };
  const changed = () => ordered.filter((each) => wanted.get(each) !== each.wanted);

  for (const partition of ordered) {
    if (changed().length >= maxMovesPerBatch) break;
    for (const number of partition.wanted.filter((each) => !members.includes(each))) {
      const spread = (candidate: number) => zonesIn(replaced(partition, number, candidate), zones);
      const [candidate] = byCopies()
        .filter((each) => !wanted.get(partition)?.includes(each))
        .sort((a, b) => spread(b) - spread(a));
      if (candidate !== undefined) replace(partition, number, candidate);
    }
  }

  // Tolerate a small imbalance, or every new topic would trigger a reassignment.
  const share = Math.floor((0.9 * [...wanted.values()].flat().length) / members.length);
  const count = (member: number) => copies.get(member) ?? 0;
  const nextTransfer = () => {
    const order = byCopies();
    for (const poor of order.filter((member) => count(member) < share))
      for (const rich of order.filter((member) => count(member) > count(poor) + 1).reverse()) {
        const partition = ordered.find((each) => {
          const has = wanted.get(each) ?? [];
          if (isMoving(each) || !has.includes(rich) || has.includes(poor)) return false;
          return zonesIn(replaced(each, rich, poor), zones) >= zonesIn(has, zones);
        });
        if (partition) return { partition, rich, poor };
      }
    return undefined;
  };
  while (changed().length < maxMovesPerBatch) {
    const gift = nextTransfer();
    if (!gift) break;
    replace(gift.partition, gift.rich, gift.poor);
  }
  return changed().map((partition) => ({
    topic: partition.topic,
    index: partition.index,
    before: partition.copies,
    after: wanted.get(partition) ?? [],
  }));
}

/** Kafka throttles only the listed replicas, each given as `<partition>:<member>`. */
export function throttledReplicas(moves: Move[]): Map<string, { senders: string; receivers: string }> {
  const listed = (some: Move[], of: (move: Move) => number[]) =>
    some.flatMap((move) => of(move).map((number) => `${move.index}:${number}`)).join();
  return new Map(
    [...Map.groupBy(moves, ({ topic }) => topic)].map(([topic, some]) => [
      topic,
      {
        senders: listed(some, ({ before }) => before),
        receivers: listed(some, ({ before, after }) => after.filter((number) => !before.includes(number))),
      },
    ]),
  );
}
