import type { Drop, LogBlock } from '../../../sdk/internal/engine.ts';
import {
  beginsTransaction,
  committedMs,
  headerBytes,
  isDescription,
  logMagic,
  sizeOfEvent,
} from '../backup/binlog-events.ts';

/** The binlog has each DDL statement as text, in a Query event. Pure. */

const queryEvent = 2;

/** A comment, a quoted name, a word, or any other character. No pattern here backtracks, whatever a user writes. */
const token =
  /\s+|\/\*.*?(?:\*\/|$)|(?:--\s|#)[^\n]*|(`[^`]*(?:``[^`]*)*`?|"[^"]*(?:""[^"]*)*"?|[\w$\u0080-\uffff]+|.)/gs;

function* wordsOf(statement: string): Generator<string, undefined> {
  for (const [, word] of statement.matchAll(token)) if (word !== undefined) yield word;
}

const unquoted = (name: string): string =>
  /^[`"]/.test(name) ? name.slice(1, -1).replaceAll(name.charAt(0).repeat(2), name.charAt(0)) : name;

/** `current` is the session's default database. */
export function dropsBy(statement: string, current: string): Omit<Drop, 'beforeMs'>[] {
  const words = wordsOf(statement);
  let word = words.next().value;
  function take(): string {
    const taken = word ?? '';
    word = words.next().value;
    return taken;
  }
  const skips = (...choices: string[]): boolean =>
    choices.includes(word?.toUpperCase() ?? '') && take() !== '';
  const action = skips('DROP') ? 'dropped' : skips('TRUNCATE') ? 'truncated' : undefined;
  const isDatabase = action === 'dropped' && skips('DATABASE', 'SCHEMA');
  if (!action || !(isDatabase || skips('TABLE', 'TABLES') || action === 'truncated')) return [];
  if (skips('IF')) take();
  if (isDatabase) return [{ action, database: unquoted(take()) }];
  const drops: Omit<Drop, 'beforeMs'>[] = [];
  do {
    const name = unquoted(take());
    drops.push(
      skips('.')
        ? { action, database: name, table: unquoted(take()) }
        : { action, database: current, table: name },
    );
  } while (skips(','));
  return drops;
}

/** After the header come the lengths of the database's name and of the status variables, those two, and the statement. */
function dropsInQuery(event: Buffer, checksumBytes: number): Omit<Drop, 'beforeMs'>[] {
  const nameAt = headerBytes + 13 + event.readUInt16LE(headerBytes + 11);
  const nameEnd = nameAt + event.readUInt8(headerBytes + 8);
  return dropsBy(
    event.toString('utf8', nameEnd + 1, event.length - checksumBytes),
    event.toString('utf8', nameAt, nameEnd),
  );
}

export async function dropsIn(blocks: AsyncIterable<LogBlock>): Promise<Drop[]> {
  const drops: Drop[] = [];
  let [rest, skipped, atMs, checksumBytes]: [Buffer, number, number, number] = [Buffer.alloc(0), 0, 0, 0];
  for await (const { offset, data } of blocks) {
    if (offset === 0) [rest, skipped] = [Buffer.alloc(0), logMagic.length];
    const bytes = Buffer.concat([rest, data]);
    let at = skipped;
    while (at + headerBytes <= bytes.length) {
      const event = bytes.subarray(at, at + sizeOfEvent(bytes.subarray(at)));
      const size = Math.max(headerBytes, sizeOfEvent(bytes.subarray(at)));
      const isRead = event[4] === queryEvent || beginsTransaction(event) || isDescription(event);
      // Rows are skipped without being held.
      if (isRead && event.length < size) break;
      // The algorithm comes before the description's own checksum.
      if (isDescription(event)) checksumBytes = event[event.length - 5] === 1 ? 4 : 0;
      if (beginsTransaction(event)) atMs = committedMs(event);
      if (event[4] === queryEvent)
        for (const drop of dropsInQuery(event, checksumBytes))
          drops.push({ ...drop, beforeMs: Math.floor(atMs) - 1 });
      at += size;
    }
    [rest, skipped] = [bytes.subarray(at), Math.max(0, at - bytes.length)];
  }
  return drops;
}
