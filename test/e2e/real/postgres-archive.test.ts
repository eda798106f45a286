import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { servers as postgres } from '../../../libs/engines/postgres/local-programs.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { password, secretOf, sideOf, writerTo, writesGoOn } from '../postgres-source.ts';
import { conditionOf, openStage } from '../stage.ts';
import { startStoreForPods } from '../store-for-pods.ts';

/** A standby that has only its source's backups and archived WAL. */

const seen = await openStage({ servers: [postgres] });
const { stage, watched } = seen;
const { endpoint, credentials, skip } = await startStoreForPods(stage);
const [east, west] = [sideOf(seen, 'east'), sideOf(seen, 'west')];
const spec = { version: '17.12', members: 2 };
const to = { s3: { bucket: 'backups', endpoint, forcePathStyle: true, secret: 'store' } };

describe('a standby from the archive', { concurrency: 1, skip }, () => {
  const phase = sequentialPhases();
  const writer = writerTo(east.addresses, 'east/');

  /** A new row reaches every member of the standby. */
  async function replicates(): Promise<void> {
    const key = await east.sql(`INSERT INTO kept VALUES (gen_random_uuid(), '') RETURNING key`);
    for (const { metadata } of watched.pods('west'))
      await west.until(`${metadata.name} has the row`, () =>
        west.sql(`SELECT key FROM kept WHERE key = '${key}'`, 'app', metadata.name).catch(() => ''),
      );
    await west.follows();
  }

  phase('it starts from the newest backup, and replays what follows', async () => {
    await stage.apply(secretOf('known-password', { password }));
    await stage.apply(secretOf('store', credentials));
    await east.apply({ ...spec, backup: { continuous: true, schedule: '0 3 * * *', to } });
    await east.until(
      'it is archived',
      () => conditionOf(east.resource(), 'BackedUpContinuously')?.reason === 'Complete',
    );
    await stage.apply(secretOf('west-password', await east.passwords()));
    // More than one WAL segment.
    await east.sql(`CREATE TABLE large AS SELECT repeat('x', 200) FROM generate_series(1, 100000)`);
    await west.apply({
      ...spec,
      source: { standby: true, archive: { cluster: `${stage.namespace}/east`, to } },
    });
    await west.follows();
    await replicates();
    assert.match(west.source()?.lag ?? '', /seconds/);
    await assert.rejects(west.sql('CREATE TABLE early ()'), /read-only/);
  });

  phase('it follows through a failover on each side', async () => {
    await east.isHealthy();
    const lost = [east.primary(), west.primary()];
    await stage.kubectl('delete', 'pod', ...lost, '--wait=false');
    await west.until('both have failed over', () =>
      [east, west].every((side) => ![...lost, ''].includes(side.primary())),
    );
    await writesGoOn(writer, east);
    await replicates();
  });

  phase('only a forced promotion is possible, and it has what was archived', async () => {
    await assert.rejects(west.quorate('promote', '--yes'), ({ stdout }: { stdout: string }) =>
      /an archive does not show that its source has stopped/.test(stdout),
    );
    await writer.stop();
    await replicates();
    assert.match(await west.quorate('promote', '--force', '--confirm', 'west'), /Promotion done/);
    await writer.verify(west.addresses());
    assert.equal(await west.sql('SELECT count(*) FROM large'), '100000');
    await west.isHealthy();
  });
});
