import assert from 'node:assert/strict';
import { z } from 'zod';
import { hasPassed, summaryOf } from '../../explore/report.ts';
import { play } from '../../explore/run/play.ts';
import type { Run } from '../../explore/run/run.ts';
import { openNodes } from '../../explore/run/site.ts';

/** `npm run bench -- snapshots`, on four nodes that are up. */

const sizesGib = z
  .array(z.coerce.number().positive())
  .parse((process.env['GIB'] ?? '1,5').split(','))
  .sort((a, b) => a - b);
const size = `${Math.ceil(2 * Math.max(...sizesGib)) + 2}Gi`;

/** Four fill a page, and stay below the size at which PostgreSQL compresses. Wide rows take little CPU to make. */
const rowsPerGib = 4 * 2 ** 17;

/** The rows repeat after 8 MiB, which is more than a chunk. So zstd only halves them. */
const fill = (from: number, to: number): string =>
  `INSERT INTO bench SELECT id, content FROM generate_series(${from + 1}, ${to}) id JOIN samples ON sample = id % 4096`;

const create = `CREATE TABLE bench (id int, content text); CREATE TABLE samples AS
  SELECT sample, string_agg(md5(random()::text), '') AS content FROM generate_series(0, 4095) sample, generate_series(1, 61) GROUP BY sample; ANALYZE`;

async function measure(run: Run): Promise<void> {
  const { cluster } = run;
  const { feed } = cluster.place.kubectl;
  async function kubectl(line: string): Promise<string> {
    const { isDone, output } = await run.command(`kubectl ${line}`, { limitMs: 1_800_000 });
    assert.ok(isDone, output);
    return output;
  }
  const sql = (name: string, text: string) => kubectl(`exec ${name}-1 -c postgres -- psql -Atc "${text}"`);
  async function secondsFor(kind: string, name: string, spec: object): Promise<string> {
    const begunMs = performance.now();
    await feed('create', { apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });
    await kubectl(`wait ${kind}/${name} --timeout=30m --for=condition=Complete`);
    return `${((performance.now() - begunMs) / 1000).toFixed(0)} s`;
  }
  run.defaults.stop();
  const claim = {
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'network',
    resources: { requests: { storage: size } },
  };
  await feed('create', {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'bench' },
    spec: claim,
  });
  await sql(cluster.name, create);
  console.log('| Data | Type | Backup | Restore |\n|---|---|---|---|');
  let rows = 0;
  for (const [index, gib] of sizesGib.entries()) {
    const wanted = Math.round(gib * rowsPerGib);
    for (const text of [fill(rows, wanted), 'VACUUM bench', 'CHECKPOINT']) await sql(cluster.name, text);
    rows = wanted;
    for (const type of ['snapshot', 'physical']) {
      const name = `${type}${index}`;
      const spec = {
        cluster: { kind: 'Postgres', name: cluster.name },
        to: { claim: { name: 'bench' } },
        type,
        incremental: false,
      };
      const backup = await secondsFor('Backup', name, spec);
      const restore = await secondsFor('Restore', name, { backup: name, cluster: { name } });
      assert.equal(Number(await sql(name, 'SELECT count(*) FROM bench')), rows);
      console.log(`| ${gib} GiB | ${type} | ${backup} | ${restore} |`);
      await cluster.remove(name);
      await kubectl(`wait pod/${name}-1 --for=delete --timeout=5m`);
    }
  }
}

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());
const history = {
  engine: 'postgres',
  start: { members: 1, storage: { size, log: { size: '4Gi' } } },
  steps: [],
};
const folder = '.quorate/explore/bench-snapshots';
const outcome = await play(history, {
  site: await openNodes(),
  folder,
  signal: stop.signal,
  improvise: measure,
});
console.log(summaryOf({ title: 'snapshots', history, outcome, folder, flags: '' }));
if (!hasPassed({ history, outcome })) process.exitCode = 1;
