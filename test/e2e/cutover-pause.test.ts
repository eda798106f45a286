import assert from 'node:assert/strict';
import { test } from 'node:test';
import { password, secretOf, sideOf, sqlAt, writerTo, writesGoOn } from './postgres-source.ts';
import { openStage, statusOf } from './stage.ts';

/** Prints how long a major upgrade pauses writes, at each size in `GIB`. One client updates random rows of the large table. */

const seen = await openStage();
await seen.stage.apply(secretOf('known-password', { password }));
const { GIB = '1,10', METHOD: majorUpgrade = 'logical' } = process.env;

for (const gib of GIB.split(',').map(Number))
  test(`${gib} GiB, ${majorUpgrade}`, { timeout: 3_600_000 }, async (t) => {
    const shop = sideOf(seen, `shop${gib}`, 3_000_000);
    // Seven fill a page.
    const rows = gib * 2 ** 17 * 7;
    await shop.apply({
      version: '15.18',
      members: 1,
      config: { wal_level: 'logical' },
      storage: { size: `${gib + 2}Gi` },
    });
    await shop.isHealthy();
    // Frozen, as old data is. Otherwise its first read would write it all to the WAL again.
    await sqlAt(
      shop.addresses().join(),
      { user: 'quorate-admin', password: (await shop.passwords())['members'], database: 'app' },
      `CREATE TABLE large (id int PRIMARY KEY, amount int DEFAULT 0, filler text DEFAULT repeat('x', 1088));
        COPY large (id) FROM PROGRAM 'seq ${rows}' (FREEZE)`,
    );
    const writer = writerTo(shop.addresses, 'w/');
    await writesGoOn(writer, shop);
    const updates = `DO $$ DECLARE drawn int; BEGIN LOOP drawn = random() * ${rows};
      UPDATE large SET amount = amount + 1 WHERE id = drawn; COMMIT; PERFORM pg_sleep(0.01); END LOOP; END $$`;
    // The cutover ends its session.
    shop.sql(updates).catch(() => undefined);
    await shop.patch({ version: '17.12', majorUpgrade });
    const began = (words: string) =>
      shop.until(words, () =>
        seen.watched.decisions(shop.name).some(({ plan }) => plan?.message.includes(words)),
      );
    await began('has all data');
    const comparingMs = Date.now();
    await began('starting the switchover');
    t.diagnostic(`compared in ${Math.round((Date.now() - comparingMs) / 1000)} s`);
    writer.takePauseMs();
    await shop.until('it is upgraded', () => statusOf(shop.resource())['currentVersion'] === '17.12');
    await writesGoOn(writer, shop);
    t.diagnostic(`writes paused for ${(writer.takePauseMs() / 1000).toFixed(1)} s`);
    await writer.stop();
    await writer.verify(shop.addresses());
    assert.equal(await shop.sql('SELECT max(id) FROM large'), String(rows));
    await seen.stage.kubectl('delete', 'postgres,pvc', '--all', '--wait=false');
  });
