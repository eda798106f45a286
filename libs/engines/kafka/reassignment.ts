import { hasLeader, isMoving, type Partition, type Zones } from './facts.ts';
import { isInternal } from './internal-topics.ts';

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
  const led = partitions.filter(hasLeader);
  const copies = new Map(members.map((number) => [number, 0]));
  const count = (member: number) => copies.get(member) ?? 0;
  const add = (number: number, change: number) => {
    if (copies.has(number)) copies.set(number, count(number) + change);
  };
  for (const { wanted } of led) for (const number of wanted) add(number, 1);
  const changed = new Map<Partition, number[]>();
  const replicasOf = (partition: Partition) => changed.get(partition) ?? partition.wanted;
  const byCopies = () => members.toSorted((a, b) => count(a) - count(b) || a - b);
  const replaced = (partition: Partition, from: number, to: number) =>
    replicasOf(partition).map((number) => (number === from ? to : number));
  const replace = (partition: Partition, from: number, to: number) => {
    changed.set(partition, replaced(partition, from, to));
    add(from, -1);
    add(to, 1);
  };

  for (const partition of led) {
    if (changed.size >= maxMovesPerBatch) break;
    for (const number of partition.wanted) {
      if (copies.has(number) || members.every((each) => replicasOf(partition).includes(each))) continue;
      const spread = (candidate: number) => zonesIn(replaced(partition, number, candidate), zones);
      const [candidate = number] = byCopies()
        .filter((each) => !replicasOf(partition).includes(each))
        .sort((a, b) => spread(b) - spread(a));
      replace(partition, number, candidate);
    }
  }

  // Tolerate a small imbalance, or every new topic would trigger a reassignment.
  const share = Math.floor((0.9 * led.reduce((sum, { wanted }) => sum + wanted.length, 0)) / members.length);
  const movable = movablePartitions(led, zones, replicasOf);
  const nextTransfer = () => {
    const order = byCopies();
    for (const poor of order.filter((member) => count(member) < share))
      for (const rich of order.filter((member) => count(member) > count(poor) + 1).reverse()) {
        const partition = movable(rich, poor);
        if (partition) return { partition, rich, poor };
      }
    return undefined;
  };
  while (changed.size < maxMovesPerBatch) {
    const gift = nextTransfer();
    if (!gift) break;
    replace(gift.partition, gift.rich, gift.poor);
  }
  return [...changed].map(([{ topic, index, copies: before }, after]) => ({ topic, index, before, after }));
}

/**
 * Finds a partition whose replica may move between two brokers. With zones of unequal size there may be none for any pair, in
 * every poll. So a broker's partitions are read once for each zone, and not for each other broker.
 */
function movablePartitions(
  partitions: Partition[],
  zones: Zones,
  replicasOf: (partition: Partition) => number[],
): (from: number, to: number) => Partition | undefined {
  const hosted: Record<number, Partition[]> = {};
  const fitting: Record<string, Partition[]> = {};
  for (const each of partitions)
    for (const number of each.wanted) {
      hosted[number] ??= [];
      hosted[number].push(each);
    }
  return (from, to) => {
    const sharesZone = (each: Partition, member: number) =>
      replicasOf(each).some((other) => other !== from && zones[other] === zones[member]);
    const keepsSpread = (each: Partition) => !sharesZone(each, to) || sharesZone(each, from);
    const key = `${from} ${zones[to]}`;
    fitting[key] ??= hosted[from]?.filter(keepsSpread) ?? [];
    return fitting[key].find((each) => {
      const has = replicasOf(each);
      return has.includes(from) && !has.includes(to) && keepsSpread(each) && !isMoving(each);
    });
  };
}

/**
 * The next batch of moves toward these replication factors, by topic. A new replica goes to another zone if possible, and
 * there to the broker with the fewest. The leader and the in-sync replicas are the last to go.
 */
export function resizingMoves(
  partitions: Partition[],
  factors: Map<string, number>,
  members: number[],
  zones: Zones = {},
  only?: 'up' | 'down',
): Move[] {
  const copies = new Map<number, number>();
  const count = (member: number) => copies.get(member) ?? 0;
  const add = (member: number, change: number) => copies.set(member, count(member) + change);
  for (const { wanted } of partitions) for (const number of wanted) add(number, 1);
  const due = partitions.filter((each) => {
    const added = (factors.get(each.topic) ?? each.copies.length) - each.copies.length;
    // A reassignment that only adds replicas can be overridden. Its new broker may be lost.
    const isFree = each.wanted.length === each.copies.length;
    return hasLeader(each) && isFree && added !== 0 && only !== (added > 0 ? 'down' : 'up');
  });
  return due.slice(0, maxMovesPerBatch).map(({ topic, index, copies: before, leader, inSync }) => {
    const worth = (number: number) =>
      number === leader ? 3 : inSync.includes(number) ? 2 : Number(before.includes(number));
    const after: number[] = [];
    for (const number of before) add(number, -1);
    while (after.length < (factors.get(topic) ?? 0)) {
      const spread = (number: number) => zonesIn([...after, number], zones);
      const [best] = members
        .filter((number) => !after.includes(number))
        .sort((a, b) => worth(b) - worth(a) || spread(b) - spread(a) || count(a) - count(b) || a - b);
      if (best === undefined) break;
      after.push(best);
      add(best, 1);
    }
    // Otherwise the cluster's first broker would stay the coordinator of every group.
    if (only === 'up' && isInternal({ topic })) {
      const first = after.sort((a, b) => a - b).splice(index % after.length);
      return { topic, index, before, after: [...first, ...after] };
    }
    // The preferred leader stays first.
    const place = (number: number) => (before.includes(number) ? before.indexOf(number) : before.length);
    return { topic, index, before, after: after.sort((a, b) => place(a) - place(b)) };
  });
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
