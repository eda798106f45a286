import { intervalsOf } from '../gtids.ts';

/** Binlog events (MySQL Internals, "Binary Log Event"). Pure. */

export const logMagic = Buffer.from([0xfe, 0x62, 0x69, 0x6e]);

export const headerBytes = 19;

export const sizeOfEvent = (header: Buffer): number => header.readUInt32LE(9);

/** Format_description, the first event of each file. */
export const isDescription = (event: Buffer): boolean => event[4] === 15;

/** Previous_gtids, the second event of each file. */
export const isPreviousGtids = (event: Buffer): boolean => event[4] === 35;

/** Stop, Rotate and heartbeat events. */
export const isControlEvent = (event: Buffer): boolean => [3, 4, 27, 41].includes(event[4] ?? 0);

const [plainGtid, taggedGtid] = [33, 42];

export const beginsTransaction = (event: Buffer): boolean =>
  event[4] === plainGtid || event[4] === taggedGtid;

/** Xid or a compressed Transaction_payload: the end of a row-only transaction. */
export const endsRows = (event: Buffer): boolean => event[4] === 16 || event[4] === 40;

/** The offset of the commit timestamp in a GTID event. */
const committedAt = headerBytes + 42;

/** If the timestamp's highest bit is set, the original commit timestamp of another server follows. */
const hasOriginalTimestamp = 2 ** 55;

/** The original commit time, in epoch milliseconds. */
export function committedMs(event: Buffer): number {
  // Tagged GTID events have another encoding. Fall back to the header's timestamp, in seconds.
  if (event[4] === taggedGtid) return event.readUInt32LE(0) * 1000;
  const own = readTime(event, committedAt);
  return (own >= hasOriginalTimestamp ? readTime(event, committedAt + 7) : own) / 1000;
}

const readTime = (event: Buffer, offset: number): number =>
  event.readUIntLE(offset, 4) + event.readUIntLE(offset + 4, 3) * 2 ** 32;

/** COM_BINLOG_DUMP_GTID: streams every transaction outside this GTID set, including future ones. */
export function dumpCommand(has: string): Buffer {
  const sources = [...intervalsOf(has)];
  const number = (value: number | bigint) => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigUInt64LE(BigInt(value));
    return bytes;
  };
  // One tag switches the whole set to the tagged encoding, which only servers with tag support can read.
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
  // A server_id that no member has.
  head.writeUInt32LE(1, 3);
  head.writeBigUInt64LE(4n, 11);
  head.writeUInt32LE(set.length, 19);
  return Buffer.concat([head, set]);
}
