import { isLed, isMoving, nameOf, type Partition, type Zones } from './facts.ts';

/** Which partitions are to move, and where to. Pure. */

export interface Move {
  topic: string;
  index: number;
  /** Who has a copy now, and who is to have one. */
  before: number[];
  after: number[];
}

/** So many move at a time, so that a pause takes effect soon. */
export const mostAtOnce = 50;

type Copies = Record<string, number>;

/** In how many zones these members are, as far as they know theirs. */
const zonesIn = (members: number[], zones: Zones): number =>
  new Set(members.flatMap((number) => zones[number] ?? [])).size;

/** How many copies are with others than these members. */
export const copiesElsewhere = (copies: Copies, members: number[]): number =>
  Object.entries(copies).reduce(
    (sum, [number, each]) => sum + (members.includes(Number(number)) ? 0 : each),
    0,
  );

/**
 * The next moves, until these members have all copies, and each its share. A copy goes to whoever has the fewest, and takes the
 * place of the one before, also as the one that leads. No partition is in fewer zones afterwards only to give members equally
 * much. Zones count once all members know theirs.
 */
export function nextMoves(partitions: Partition[], members: number[], known: Zones = {}): Move[] {
  // The only one that knows its zone would get every copy.
  const zones = members.every((number) => known[number] !== undefined) ? known : {};
  const ordered = partitions.filter(isLed).sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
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
    if (changed().length >= mostAtOnce) break;
    for (const number of partition.wanted.filter((each) => !members.includes(each))) {
      const spread = (heir: number) => zonesIn(replaced(partition, number, heir), zones);
      const [heir] = byCopies()
        .filter((each) => !wanted.get(partition)?.includes(each))
        .sort((a, b) => spread(b) - spread(a));
      if (heir !== undefined) replace(partition, number, heir);
    }
  }

  // Members that have a little less than others are left as they are: each new topic would move partitions else.
  const share = Math.floor((0.9 * [...wanted.values()].flat().length) / members.length);
  const count = (member: number) => copies.get(member) ?? 0;
  const nextGift = () => {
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
  while (changed().length < mostAtOnce) {
    const gift = nextGift();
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

/** Kafka limits what copies that it is told of send and receive, each as `<partition>:<member>`. */
export function throttledCopies(moves: Move[]): Map<string, { senders: string; receivers: string }> {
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
