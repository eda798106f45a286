import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { BSON, Timestamp } from 'mongodb';
import { logFileAt } from './dump.ts';
import { accountsMark } from './entries.ts';
import { log } from './oplog.ts';

const at = (second: number) => new Timestamp({ t: second, i: 1 });

const entries = (...seconds: number[]): Buffer =>
  Buffer.concat(
    seconds.map((second) => BSON.serialize({ ts: at(second), ns: 'a.b', wall: new Date(second * 1000) })),
  );

test("PITR replays each entry once, from the dump's end to the target time", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-oplog-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const [archive, replayed] = [join(folder, 'log'), join(folder, 'oplog.bson')];
  for (const dumped of [entries(3, 4), entries()]) {
    rmSync(archive, { recursive: true, force: true });
    mkdirSync(archive);
    writeFileSync(replayed, dumped);
    for (const block of [[1, 2, 3], [4, 5], [5, 6, 7], [8]])
      writeFileSync(join(archive, logFileAt(at(block.at(-1) ?? 0))), entries(...block));
    await log.endAt?.(archive, 6500, logFileAt(at(dumped.length > 0 ? 3 : 2)));
    assert.deepEqual(
      Buffer.concat([replayed, join(archive, '000000000.bson')].map((path) => readFileSync(path))),
      entries(3, 4, 5, 6),
    );
  }
});

test("PITR replays changes to users, but not onto an earlier release's backup", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-oplog-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const update = BSON.serialize({ ts: at(2), op: 'u', ns: 'admin.system.users', wall: new Date(2000) });
  for (const isMarked of [false, true]) {
    const archive = join(folder, String(isMarked));
    mkdirSync(archive);
    writeFileSync(join(folder, 'oplog.bson'), isMarked ? accountsMark(at(1)) : entries(1));
    writeFileSync(join(archive, logFileAt(at(2))), update);
    await log.endAt?.(archive, 3000);
    assert.equal(existsSync(join(archive, '000000000.bson')), isMarked);
  }
});
