import { intervalsOf } from '../gtids.ts';

/** The events that MySQL's binary log consists of (MySQL Internals, "Binary Log Event"). Pure. */

/** What each file of it begins with. */
export const logMagic = Buffer.from([0xfe, 0x62, 0x69, 0x6e]);

export const headerBytes = 19;

export const sizeOfEvent = (header: Buffer): number => header.readUInt32LE(9);

/** How the events after it are written: the first of each file. */
export const isDescription = (event: Buffer): boolean => event[4] === 15;

/** Which transactions are in files before this one: the second of each file. */
export const tellsBefore = (event: Buffer): boolean => event[4] === 35;

/** The server has restarted, begins another file, or tells that it is there. */
export const isAboutServer = (event: Buffer): boolean => [3, 4, 27, 41].includes(event[4] ?? 0);

const [plainGtid, taggedGtid] = [33, 42];

/** With it, a transaction begins. */
export const beginsTransaction = (event: Buffer): boolean =>
  event[4] === plainGtid || event[4] === taggedGtid;

/** With it, a transaction that only changes rows ends; also where all of it is compressed into one. */
export const endsRows = (event: Buffer): boolean => event[4] === 16 || event[4] === 40;

/** In the first event of a transaction, behind its number and its place among the others. */
const committedAt = headerBytes + 42;

/** The highest bit of the time says that another server has committed it first, and when that was follows. */
const isFromAnother = 2 ** 55;

/** When it was committed where clients wrote it, in milliseconds since 1970. */
export function committedMs(event: Buffer): number {
  // Those with a tag of their own are written in another way. All events have the second at least.
  if (event[4] === taggedGtid) return event.readUInt32LE(0) * 1000;
  const own = readTime(event, committedAt);
  return (own >= isFromAnother ? readTime(event, committedAt + 7) : own) / 1000;
}

const readTime = (event: Buffer, offset: number): number =>
  event.readUIntLE(offset, 4) + event.readUIntLE(offset + 4, 3) * 2 ** 32;

/** The command COM_BINLOG_DUMP_GTID: all that is not among these transactions, and all that comes. */
export function dumpCommand(has: string): Buffer {
  const sources = [...intervalsOf(has)];
  const number = (value: number | bigint) => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64LE(BigInt(value));
    return bytes;
  };
  // Where one has a tag, all are written with theirs. Only servers that give tags can read that.
  const isTagged = sources.some(([source]) => source.includes(':'));
  const set = Buffer.concat([
    number(isTagged ? (1n << 56n) | (BigInt(sources.length) << 8n) | 1n : sources.length),
    ...sources.flatMap(([source, intervals]) => {
      const [uuid = '', tag = ''] = source.split(':');
      return [
        Buffer.from(uuid.replaceAll('-', ''), 'hex'),
        ...(isTagged ? [Buffer.from([tag.length << 1]), Buffer.from(tag)] : []),
        number(intervals.length),
        ...intervals.flatMap(([first, last]) => [number(first), number(last + 1)]),
      ];
    }),
  ]);
  const head = Buffer.alloc(23);
  head[0] = 0x1e;
  // The id that no member has.
  head.writeUInt32LE(1, 3);
  head.writeBigUInt64LE(4n, 11);
  head.writeUInt32LE(set.length, 19);
  return Buffer.concat([head, set]);
}
