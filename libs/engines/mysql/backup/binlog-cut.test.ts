import assert from 'node:assert/strict';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { truncateBinlog } from './binlog-cut.ts';
import { dumpCommand, headerBytes, logMagic } from './binlog-events.ts';

const uuid = '3e11fa47-71ca-11e1-9e33-c80aa9429562';

function event(type: number, body: Buffer): Buffer {
  const header = Buffer.alloc(headerBytes);
  header[4] = type;
  header.writeUInt32LE(headerBytes + body.length, 9);
  return Buffer.concat([header, body]);
}

const time = (ms: number, isFromAnother = false): Buffer => {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt(ms * 1000) + (isFromAnother ? 2n ** 55n : 0n));
  return bytes.subarray(0, 7);
};

/** `bytes`: the size of its rows. `firstMs`: its original commit time on another server. */
function transaction(number: number, ownMs: number, firstMs?: number, bytes = 100): Buffer {
  const place = Buffer.alloc(42);
  Buffer.from(uuid.replaceAll('-', ''), 'hex').copy(place, 1);
  place.writeBigUInt64LE(BigInt(number), 17);
  const times = firstMs === undefined ? [time(ownMs)] : [time(ownMs, true), time(firstMs)];
  const begun = event(33, Buffer.concat([place, ...times, Buffer.alloc(20)]));
  return Buffer.concat([begun, event(30, Buffer.alloc(bytes, 33)), event(16, Buffer.alloc(12))]);
}

const description = event(15, Buffer.alloc(100));
const fileOf = (...transactions: Buffer[]) => Buffer.concat([logMagic, description, ...transactions]);

test('the binlog is cut before the first transaction committed after the target time, and later files are removed', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-log-'));
  try {
    const large = transaction(1, 1000, undefined, 3 << 20);
    const replicated = transaction(2, 9000, 2000);
    await writeFile(join(folder, '1'), fileOf(large, replicated));
    await writeFile(join(folder, '2'), fileOf(transaction(3, 2001), transaction(4, 2000)));
    await writeFile(join(folder, '3'), fileOf(transaction(5, 1)));
    await truncateBinlog(folder, 2000);
    assert.deepEqual(await readdir(folder), ['1', '2']);
    assert.deepEqual(await readFile(join(folder, '1')), fileOf(large, replicated));
    assert.deepEqual(await readFile(join(folder, '2')), fileOf());
  } finally {
    await rm(folder, { recursive: true });
  }
});

test('the dump command encodes both tagged and untagged GTIDs', () => {
  const hex = uuid.replaceAll('-', '');
  const setOf = (has: string) => {
    const command = dumpCommand(has);
    assert.equal(command.readUInt32LE(19), command.length - 23);
    return command.toString('hex', 23);
  };
  const number = (value: number) => `0${value}00000000000000`;
  const plain = [number(2), ...[1, 6, 7, 8].map(number)].join('');
  assert.equal(setOf(`${uuid}:1-5:7`), `${number(1)}${hex}${plain}`);
  // How MySQL 8.4.2 encodes this set in a Previous_gtids event.
  const tagged = [
    ...['0102000000000001', hex, '00', '0200000000000000'],
    ...['0100000000000000', '0600000000000000', '0700000000000000', '0800000000000000'],
    ...[hex, '06746167', '0100000000000000', '0100000000000000', '0400000000000000'],
  ].join('');
  assert.equal(setOf(`${uuid}:1-5:7:tag:1-3`), tagged);
});
