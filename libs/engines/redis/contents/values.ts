import { checksumOf, type Field } from '../../../sdk/internal/engine.ts';
import type { Session } from '../source/sessions.ts';

/** Reads a value in pages, so that a large one does not block the server. DUMP would, and it differs between versions. */

const [pageItems, pageBytes] = [200, 1 << 18];

type Reader = (session: Session, key: Buffer) => AsyncIterable<Field[]>;

/** The pages of SCAN, or of one of its kin. */
export async function* scan(
  { callBuffer }: Session,
  command: string,
  ...key: Buffer[]
): AsyncGenerator<Buffer[]> {
  let cursor = '0';
  do {
    const [next, page] = await callBuffer<[Buffer, Buffer[]]>(command, ...key, cursor, 'COUNT', pageItems);
    yield page;
    cursor = String(next);
  } while (cursor !== '0');
}

/** From a reply of alternating names and values. */
export const entryIn = (reply: unknown[], name: string): string =>
  String(reply[reply.findIndex((each, index) => index % 2 === 0 && each === name) + 1]);

/** Versions print a score with different digits. */
const scoreOf = (text: Buffer): string => String(Number(String(text).replace('inf', 'Infinity')));

const readers: Record<string, Reader> = {
  async *string({ callBuffer }, key) {
    for (let at = 0; ; at += pageBytes) {
      const page = await callBuffer<Buffer>('GETRANGE', key, at, at + pageBytes - 1);
      yield [String(at), page];
      if (page.length < pageBytes) return;
    }
  },
  async *list({ callBuffer }, key) {
    for (let at = 0; ; at += pageItems) {
      const page = await callBuffer<Buffer[]>('LRANGE', key, at, at + pageItems - 1);
      yield [String(at), ...page];
      if (page.length < pageItems) return;
    }
  },
  async *zset({ callBuffer }, key) {
    for (let at = 0; ; at += pageItems) {
      const page = await callBuffer<Buffer[]>('ZRANGE', key, at, at + pageItems - 1, 'WITHSCORES');
      yield page.map((each, index) => (index % 2 ? scoreOf(each) : each));
      if (page.length < 2 * pageItems) return;
    }
  },
  async *set(session, key) {
    for await (const page of scan(session, 'SSCAN', key)) yield* page.map((member) => [member]);
  },
  async *hash(session, key) {
    for await (const page of scan(session, 'HSCAN', key))
      for (let at = 0; at < page.length; at += 2) yield page.slice(at, at + 2);
  },
  async *stream({ call, callBuffer }, key) {
    for (const group of await call<unknown[][]>('XINFO', 'GROUPS', key))
      yield ['name', 'pending', 'last-delivered-id'].map((name) => entryIn(group, name));
    for (let from: Buffer | string | undefined = '-'; from;) {
      const page: [Buffer, Buffer[]][] = await callBuffer('XRANGE', key, from, '+', 'COUNT', pageItems + 1);
      yield* page.slice(0, pageItems).map((entry) => entry.flat());
      from = page[pageItems]?.[0];
    }
  },
};

/** `undefined` for a missing key. The time of its expiry is left out: before Redis 7, a replica has a later one. */
export async function fieldsOf(session: Session, key: Buffer): Promise<Field[] | undefined> {
  const [type, ttlMs] = await Promise.all([
    session.call<string>('TYPE', key),
    session.call<number>('PTTL', key),
  ]);
  if (type === 'none') return undefined;
  return [key, type, String(ttlMs >= 0), (await checksumOf(readers[type]?.(session, key) ?? [])).sum];
}
