import assert from 'node:assert/strict';
import { copyFileSync, globSync } from 'node:fs';
import { describe } from 'node:test';
import { servers as postgres } from '../../libs/engines/postgres/local-programs.ts';
import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { everyImage } from '../../services/cli/toolchain/images.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { password, secretOf, sideOf, writerTo, writesGoOn } from './postgres-source.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';

/** PostGIS and pgvector, in images whose tags are not their versions, through a failover, a restore and a major upgrade. */

const withExtensions = (image: string, version: string, release: string): Servers => ({
  ...postgres,
  image,
  releases: { [version]: release },
  packagesOf: () =>
    ['', '-postgis-3', '-postgis-3-scripts', '-pgvector'].map(
      (part) => `postgresql-${version.split('.')[0]}${part}`,
    ),
  // The server of this machine has neither extension.
  versionCommand: ['false'],
});

const older = { version: '17.12', image: 'docker.io/postgis/postgis:17-3.5' };
const newer = { version: '18.6', image: `docker.io/pgvector/pgvector:0.8.6-pg18@sha256:${'0'.repeat(64)}` };

const more = [
  withExtensions('postgis', older.version, 'trixie'),
  withExtensions('pgvector', newer.version, 'forky'),
];

// Debian's installation scripts would give the file this name. The sandbox only unpacks.
for (const { root } of Object.values(await everyImage(more)))
  for (const path of globSync(`${root}/usr/share/postgresql/*/extension/postgis-3.control`))
    copyFileSync(path, path.replace('-3.control', '.control'));

const seen = await openStage({ servers: [], more });
const { stage, watched } = seen;

const skip = stage.bench.kubernetes !== 'sandbox' && 'only the sandbox has these images';

const places = `CREATE TABLE places (id int PRIMARY KEY, at geometry(Point, 4326), embedding vector(3));
  INSERT INTO places SELECT n, ST_Point(n / 10.0, 50, 4326), ARRAY[n, 1, 2] FROM generate_series(1, 200) n;
  CREATE INDEX ON places USING gist (at); CREATE INDEX ON places USING hnsw (embedding vector_l2_ops);
  INSERT INTO spatial_ref_sys (srid, auth_name) VALUES (990001, 'own')`;

/** Both indexes, a projection, and the user's row in a table of PostGIS. */
const nearest = `SET enable_seqscan = off; SELECT
  (SELECT id FROM places ORDER BY at <-> ST_Point(7.01, 50, 4326) LIMIT 1),
  (SELECT id FROM places ORDER BY embedding <-> '[42,1,2]' LIMIT 1),
  (SELECT round(ST_X(ST_Transform(at, 3857))) FROM places WHERE id = 10),
  (SELECT auth_name FROM spatial_ref_sys WHERE srid = 990001)`;
const found = '70|42|111319|own';

describe('PostGIS and pgvector', { concurrency: 1, skip }, () => {
  const phase = sequentialPhases();
  const name = 'maps';
  const maps = sideOf(seen, name, 280_000);
  const writer = writerTo(maps.addresses, 'w/');
  const says = (type: string, pattern: RegExp) =>
    maps.until(`${type}: ${pattern}`, () => pattern.test(conditionOf(maps.resource(), type)?.message ?? ''));

  phase('a server of another version is not started', async () => {
    await createSharedPvc(stage, 'backups', '4Gi');
    await stage.apply(secretOf('known-password', { password }));
    await maps.apply({
      ...older,
      version: '16.4',
      members: 2,
      extensions: ['postgis', 'vector'],
    });
    await says('Degraded', /the image has 17\.12, and the member needs 16\.4/);
    await maps.patch(older);
    await maps.isHealthy();
    await maps.sql(places);
    assert.equal(await maps.sql(nearest), found);
  });

  phase('they fail over', async () => {
    await writesGoOn(writer, maps);
    const lost = maps.primary();
    await stage.kubectl('delete', 'pod', lost, '--grace-period=0', '--force');
    await maps.until('another is primary', () => ![lost, ''].includes(maps.primary()));
    await maps.isHealthy();
    assert.equal(await maps.sql(nearest), found);
  });

  phase('a backup is restored with the same image', async () => {
    await maps.patch({ backup: { to: { claim: { name: 'backups' } }, schedule: '0 0 1 1 *' } });
    await maps.quorate('backup');
    const [backup] = await stage.list('backups.quorate.io');
    const copy = sideOf(seen, 'copy');
    await copy.restore({ backup: backup?.metadata.name }, { members: 1 });
    assert.equal(await copy.sql(nearest), found);
    await stage.kubectl('delete', 'postgres', 'copy', '--wait=false');
  });

  phase('the next major version needs its image, and loses nothing', async () => {
    await maps.patch({ version: newer.version });
    await says('Blocked', /spec\.image is still/);
    await maps.patch(newer);
    await says('Blocked', /their own tables: app\.postgis.*majorUpgrade to pg_upgrade/s);
    // Debian's 18.6 lacks the column option pg_attver, which its 17.12 sets on every column.
    await maps.sql('UPDATE pg_attribute SET attoptions = NULL WHERE attrelid >= 16384');
    await maps.patch({ majorUpgrade: 'pg_upgrade' });
    await maps.until('it runs 18', () => statusOf(maps.resource())['currentVersion'] === newer.version);
    await maps.isHealthy();
    await writesGoOn(writer, maps);
    await writer.stop();
    await writer.verify(maps.addresses());
    assert.match(await maps.sql('SHOW server_version'), /^18/);
    assert.equal(await maps.sql(nearest), found);
    for (const { metadata } of watched.pods(name))
      assert.equal(metadata.annotations?.['quorate.io/image'], newer.image);
  });
});
