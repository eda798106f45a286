import assert from 'node:assert/strict';
import { createWriteStream, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { compare, piecesOf } from '../../libs/members/contents/compare.ts';
import { type Known, readBefore } from '../../libs/members/contents/known.ts';
import type { BackupAccess, OpenBackup, StoredFile } from '../../libs/reconciler/backup.ts';
import type { Contents, Range } from '../../libs/reconciler/contents.ts';

/** Moves a backup between local servers, and compares them. */

export async function inMemory({ parts }: OpenBackup): Promise<StoredFile[]> {
  const files: StoredFile[] = [];
  for (const { name, open } of parts) {
    const content = await buffer(open());
    files.push({ name, read: (use) => use(Readable.from([content])) });
  }
  return files;
}

/** Where a member with this data folder finds it. */
export async function saveIn(folder: string, { parts }: OpenBackup): Promise<void> {
  mkdirSync(join(folder, 'backup'), { recursive: true });
  for (const { name, open } of parts) await pipeline(open(), createWriteStream(join(folder, 'backup', name)));
}

/** As a port-forward does. */
export const routedTo =
  (host: string, port?: number): BackupAccess['route'] =>
  async (_member, own) => ({ host, port: port ?? own });

export async function differences(source: Contents, copy: Contents): Promise<string[]> {
  const idle = { isAtRest: true, catchUp: async () => true, pace: async () => {} };
  return (await compare({ source, copy, compared: new Map(), ...idle })).differences.sort();
}

/** Also in small pieces that were stored as JSON, as in a drill. The pieces must add up to their table. */
export async function assertEqual(source: Contents, copy: Contents, items = 7): Promise<void> {
  assert.deepEqual(await differences(source, copy), []);
  for (const table of (await source.tables()).filter(({ skipped }) => !skipped)) {
    let sum = 0n;
    for await (const piece of piecesOf(source, table, items))
      sum += BigInt((await copy.checksum(JSON.parse(JSON.stringify(piece)) as Range)).sum);
    assert.equal(String(sum), (await source.checksum(table)).sum, table.name);
  }
}

/** In this order: `change` alters an item, `add` adds one, and `remove` removes two. */
export async function assertNoticed(
  source: Contents,
  copy: Contents,
  name: string,
  acts: Record<'change' | 'add' | 'remove', () => Promise<unknown>>,
): Promise<void> {
  for (const [act, words] of [
    [acts.change, 'other contents'],
    [acts.add, 'at least 1 more'],
    [acts.remove, 'at least 1 fewer'],
  ] as const) {
    await act();
    assert.deepEqual(await differences(source, copy), [`${name} has ${words} in the copy`]);
  }
}

export const allBytes: Buffer = Buffer.from(Array.from({ length: 256 }, (_, index) => index));

export const numbers = (length: number): number[] => Array.from({ length }, (_, index) => index);

/** What a drill knows of the source at a backup that `act` takes. */
export async function knownAround(source: Contents, act: () => Promise<void>): Promise<Known> {
  const readAfter = await readBefore(source);
  await act();
  return JSON.parse(JSON.stringify(await readAfter(source))) as Known;
}

export const countKnown = ({ ranges }: Known, name: string): number =>
  ranges.reduce((sum, { range, checksum }) => sum + (range.name === name ? checksum.count : 0), 0);
