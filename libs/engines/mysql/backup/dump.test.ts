import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { checkDump, withoutStraySemicolons } from './dump.ts';

async function isWhole(file: Buffer): Promise<boolean> {
  const check = checkDump();
  for (let at = 0; at < file.length; at += 100_000) await check.update(file.subarray(at, at + 100_000));
  return check.isWhole();
}

test("a dump is complete only with a valid gzip stream and mysqldump's trailer", async () => {
  const rows = `INSERT INTO a VALUES (0x${randomBytes(500_000).toString('hex')});\n`;
  const text = `${rows}\n-- Dump completed on 2026-12-25 10:00:00\n`;
  const whole = gzipSync(text);
  const changed = Buffer.from(whole).fill(0, 1000, 1010);
  const files = [whole, whole.subarray(0, -4), changed, gzipSync(rows), Buffer.from(text), Buffer.alloc(0)];
  assert.deepEqual(await Promise.all(files.map(isWhole)), [true, false, false, false, false, false]);
});

test('the stray semicolon of a trigger or event is removed, at any block boundary', async () => {
  const dumpWith = (end: string) =>
    `INSERT INTO t VALUES ('é; */;;\\n');\n/*!50003 TRIGGER a SET b = 1${end} */;;\n/*!50106 EVENT c DO 1${end} */ ;;\n`;
  const bytes = Buffer.from(dumpWith(';'));
  for (let at = 0; at <= bytes.length; at++) {
    const blocks = Readable.from([bytes.subarray(0, at), bytes.subarray(at)]);
    assert.equal(
      Buffer.concat(await Readable.from(withoutStraySemicolons(blocks)).toArray()).toString(),
      dumpWith(' '),
    );
  }
});
