import { createReadStream } from 'node:fs';
import { appendFile, open, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Document } from 'mongodb';
import { byteReader } from '../../../members/backup/byte-reader.ts';
import { driver } from '../client/driver.ts';
import { logFileAt, oplogName } from './dump.ts';
import { entriesBefore, entryOf, isOfAccounts } from './entries.ts';

/**
 * Turns the archived oplog into the files that pod/restore.sh replays in order. mongorestore builds indexes only at its end, on
 * the names that their collections once had, and drops none that exists. So it gets the entries between two commands that move or
 * change indexes, as `N.bson`. Those commands go straight to the server, as `N.msg`.
 */

async function* documentsIn(path: string): AsyncGenerator<Buffer> {
  const reader = byteReader(createReadStream(path));
  try {
    for (let head = await reader.read(4); head.length === 4; head = await reader.read(4)) {
      const raw = await reader.read(head.readInt32LE() - 4, head);
      if (raw.length === head.readInt32LE()) yield raw;
    }
  } finally {
    await reader.close();
  }
}

/** A logical restore gives collections new UUIDs, so these go by name. */
function commandOf(raw: Buffer): Document | undefined {
  const { ns, o } = driver().BSON.deserialize(raw, { promoteValues: false, bsonRegExp: true });
  if (o.renameCollection) return { ...o, dropTarget: Boolean(o.dropTarget), $db: 'admin' };
  return o.dropIndexes || (o.collMod && o.index) ? { ...o, $db: ns.split('.')[0] } : undefined;
}

/** An OP_MSG with one section (MongoDB, "Wire Protocol"). */
function messageOf(command: Document): Buffer {
  const [header, body] = [Buffer.alloc(21), driver().BSON.serialize(command)];
  header.writeInt32LE(header.length + body.length, 0);
  header.writeInt32LE(2013, 12);
  return Buffer.concat([header, body]);
}

/** Replaces the archived files in `folder`, from the end of the dump's own oplog to the target time. */
export async function prepareReplay(folder: string, atMs: number, logFile = ''): Promise<void> {
  let [last, number, isOver, hasAccounts] = [logFile, 0, false, false];
  for await (const raw of documentsIn(join(folder, '..', oplogName))) {
    const entry = entryOf(raw);
    last = [last, logFileAt(entry.ts)].sort()[1] ?? last;
    hasAccounts ||= isOfAccounts(entry);
  }
  const written = new Set<string>();
  async function add(name: string, blocks: Buffer[]): Promise<void> {
    if (blocks.length === 0) return;
    written.add(name);
    await appendFile(join(folder, name), Buffer.concat(blocks));
  }
  const stem = (): string => String(number).padStart(9, '0');
  for (const name of (await readdir(folder)).sort()) {
    const kept: Buffer[] = [];
    for await (const raw of documentsIn(join(folder, name))) {
      const entry = entryOf(raw);
      const { ts, wall, op } = entry;
      isOver ||= wall.getTime() > atMs;
      if (isOver || logFileAt(ts) <= last || (isOfAccounts(entry) && !hasAccounts)) continue;
      last = logFileAt(ts);
      const command = op === 'c' && commandOf(raw);
      if (!command) {
        kept.push(...entriesBefore(entry), raw);
        continue;
      }
      await add(`${stem()}.bson`, kept.splice(0));
      await add(`${stem()}.msg`, [messageOf(command)]);
      number += 1;
    }
    await add(`${stem()}.bson`, kept);
    await rm(join(folder, name));
  }
  await add('fsync', [messageOf({ fsync: 1, $db: 'admin' })]);
  for (const name of written) {
    await using file = await open(join(folder, name));
    await file.sync();
  }
}
