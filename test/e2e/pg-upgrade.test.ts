import assert from 'node:assert/strict';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe } from 'node:test';
import { quorate } from './command-line.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { password, secretOf, sideOf, writerTo, writesGoOn } from './postgres-source.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';

/** A major upgrade by pg_upgrade, with archiving, a drill and PITR across it, and the way back. */

const seen = await openStage();
const { stage } = seen;
const shop = sideOf(seen, 'shop', 400_000);
const says = (type: string, pattern: RegExp) =>
  shop.until(`${type}: ${pattern}`, () => pattern.test(conditionOf(shop.resource(), type)?.message ?? ''));
const runs = async (version: string) => {
  await shop.until(`it runs ${version}`, () => statusOf(shop.resource())['currentVersion'] === version);
  await shop.isHealthy();
};
const contents = `SELECT (TABLE total), convert_from(lo_get(7), 'UTF8'), count(*) FROM orders`;

describe('pg_upgrade', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  const writer = writerTo(shop.addresses, 'w/');
  const of = { kind: 'Postgres', name: 'shop' };
  let before = '';

  phase('is advised where logical replication cannot copy all', async () => {
    await createSharedPvc(stage, 'backups', '4Gi');
    await stage.apply(secretOf('known-password', { password }));
    await shop.apply({
      version: '15.18',
      members: 2,
      backup: { to: { claim: { name: 'backups' } }, schedule: '0 0 1 1 *', continuous: true },
    });
    await shop.until('it is backed up', () => shop.holds('BackedUpContinuously'));
    await shop.sql(`CREATE TABLE orders AS SELECT generate_series(1, 100)::text COLLATE "de-x-icu" AS name; CREATE INDEX by_name ON orders (name);
      CREATE MATERIALIZED VIEW total AS SELECT count(*) FROM orders; SELECT lo_from_bytea(7, 'large'); CREATE TABLE refused (handler regproc)`);
    await shop.sql('CREATE DATABASE dropped');
    before = new Date().toISOString();
    const file = join(mkdtempSync(join(tmpdir(), 'quorate-plan-')), 'shop.json');
    const { apiVersion, kind, spec } = shop.resource() ?? assert.fail();
    writeFileSync(
      file,
      JSON.stringify({
        apiVersion,
        kind,
        metadata: { name: 'shop' },
        spec: { ...(spec as object), version: '17.12' },
      }),
    );
    assert.match(
      await quorate(stage, 'plan', '--file', file).catch(({ stdout }) => stdout),
      /majorUpgrade to pg_upgrade/,
    );
    await shop.patch({ version: '17.12' });
    await says('Blocked', /large objects.*materialized views.*majorUpgrade to pg_upgrade/s);
  });

  phase('checks first, and then loses no write', async () => {
    await shop.patch({ majorUpgrade: 'pg_upgrade' });
    await says('Blocked', /public\.refused\.handler/);
    await writesGoOn(writer, shop);
    const file = `SELECT pg_relation_filenode('by_name')`;
    const oldFile = await shop.sql(`DROP TABLE refused; ${file}`);
    await runs('17.12');
    await writesGoOn(writer, shop);
    console.log(`pg_upgrade: the longest pause was ${Math.round(writer.longestPauseMs())} ms`);
    await writer.verify(shop.addresses());
    assert.equal(await shop.sql(contents), '100|large|100');
    assert.notEqual(await shop.sql(file), oldFile, 'the two images have other versions of ICU');
    assert.match(await shop.quorate('verify'), /are equal/);
  });

  phase('a drill replays the new archive, and runs the queries', async () => {
    await shop.until(
      'it is backed up again',
      async () => (await stage.list('backups.quorate.io')).length === 2 && shop.holds('BackedUpContinuously'),
    );
    await shop.sql(`INSERT INTO orders VALUES ('after the backup')`);
    await shop.patch({
      backup: { drill: 'daily', drillQueries: [{ query: 'SELECT count(*) = 101 FROM orders' }] },
    });
    await says('RestoreProven', /PITR to .* ranges? equal the source's.*1 of 1 query/);
    await writer.stop();
  });

  phase('PITR to just before DROP DATABASE leaves it usable', async () => {
    await shop.sql('CREATE TABLE rescued AS SELECT 1', 'dropped');
    const at = new Date().toISOString();
    await shop.sql('DROP DATABASE dropped');
    const copy = sideOf(seen, 'copy');
    await copy.restore({ of, at }, { members: 1 });
    assert.equal(await copy.sql('TABLE rescued', 'dropped'), '1');
    await stage.kubectl('delete', 'postgres', 'copy', '--wait=false');
  });

  phase('PITR to a time before it gives the old version, and is refused in place', async () => {
    const earlier = sideOf(seen, 'earlier');
    await earlier.restore({ of, at: before }, { members: 1 });
    assert.equal(await earlier.sql(contents), '100|large|100');
    await stage.apply({
      apiVersion: 'quorate.io/v1alpha1',
      kind: 'Restore',
      metadata: { name: 'over' },
      spec: { of, at: before, cluster: { name: 'shop', replace: true } },
    });
    await shop.until('that fails', async () =>
      /shop is unchanged.*version 15/.test(
        JSON.stringify(statusOf(await stage.get('restores.quorate.io', 'over'))),
      ),
    );
  });

  phase('can be rolled back', async () => {
    await shop.patch({ version: '15.18' });
    await stage.kubectl('annotate', 'postgres', 'shop', 'quorate.io/back-to=15.18');
    await runs('15.18');
    assert.equal(await shop.sql(contents), '100|large|100');
  });

  phase('if it fails behind the fence, the old version serves again', async () => {
    // Version 17 has no such column, which the check does not see.
    await shop.sql('CREATE VIEW checkpoints AS SELECT checkpoints_timed FROM pg_stat_bgwriter');
    await shop.patch({ version: '17.12' });
    await says('Blocked', /pg_upgrade failed.*checkpoints_timed/);
    await writesGoOn(writerTo(shop.addresses, 'again/'), shop);
    assert.match(await shop.sql('SHOW server_version'), /^15/);
  });
});
