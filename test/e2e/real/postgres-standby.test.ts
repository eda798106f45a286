import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { password, secretOf, sideOf, writerTo, writesGoOn } from '../postgres-source.ts';
import { conditionOf, openStage } from '../stage.ts';

/** A standby in another namespace, under writers: failovers on both sides, a switchover, and back. */

const [here, there] = [await openStage(), await openStage()];
const [east, west] = [sideOf(here, 'orders'), sideOf(there, 'orders')];
const spec = { version: '17.12', members: 2 };

const stopped = ({ stage }: typeof here, value: boolean): Promise<string> =>
  stage.kubectl(
    'patch',
    'postgres',
    'orders',
    '--type=merge',
    '-p',
    JSON.stringify({ spec: { stopped: value } }),
  );

describe('a standby in another namespace', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  // It tries both sides, so a side that wrongly takes writes would lose them.
  const writer = writerTo(() => [...east.addresses(), ...west.addresses()], 'both/');

  /** A row that is written on one side reaches every member of the other. */
  async function replicates(from: typeof east, to: typeof east, seen: typeof here): Promise<void> {
    await to.follows();
    await writesGoOn(writer, from);
    const key = await from.sql(`INSERT INTO kept VALUES (gen_random_uuid(), '') RETURNING key`);
    for (const { metadata } of seen.watched.pods(to.name))
      await to.until(`${metadata.name} has the row`, () =>
        to.sql(`SELECT key FROM kept WHERE key = '${key}'`, 'app', metadata.name).catch(() => ''),
      );
  }

  phase("it needs the source's passwords, and then follows", async () => {
    for (const { stage } of [here, there]) await stage.apply(secretOf('known-password', { password }));
    await east.apply(spec);
    await east.until('it has a primary', east.primary);
    await west.apply({ ...spec, source: { host: east.host, standby: true } });
    await west.until('it is refused', () => /must be a copy of the source's/.test(west.blocked()));
    await there.stage.apply(secretOf('orders-password', await east.passwords()));
    // The kubelet takes up to a minute to mount a new Secret.
    await there.stage.kubectl('delete', 'pod', 'orders-source', '--wait=false');
    await replicates(east, west, there);
    await assert.rejects(west.sql('CREATE TABLE early ()'), /read-only/);
  });

  phase('a forced promotion is refused while the source takes writes', async () => {
    await assert.rejects(
      west.quorate('promote', '--force', '--confirm', 'orders'),
      ({ stdout }: { stdout: string }) => /answers and takes writes/.test(stdout),
    );
  });

  phase('it fails over among its own members', async () => {
    const lost = west.primary();
    await there.stage.kubectl('delete', 'pod', lost, '--wait=false');
    await west.until('it has failed over', () => ![lost, ''].includes(west.primary()));
    await replicates(east, west, there);
  });

  phase('it follows a switchover of the source, whose old primary wrote unacknowledged WAL', async () => {
    await east.isHealthy();
    const next = here.watched.pods('orders').find(({ metadata }) => metadata.name !== east.primary());
    await here.stage.kubectl(
      'annotate',
      'postgres',
      'orders',
      `quorate.io/switchover-to=${next?.metadata.name}`,
    );
    await east.until('it has switched over', () => east.primary() === next?.metadata.name);
    await replicates(east, west, there);
  });

  phase('it is cloned again when the source no longer has its WAL', async () => {
    await stopped(there, true);
    await west.until('it is stopped', () => west.holds('Stopped'));
    const recycling = ['SELECT pg_switch_wal()', 'CHECKPOINT'];
    for (const text of [
      'ALTER SYSTEM SET wal_keep_size = 0',
      'SELECT pg_reload_conf()',
      ...recycling,
      ...recycling,
      ...recycling,
    ])
      await east.sql(text);
    for (const text of ['ALTER SYSTEM RESET wal_keep_size', 'SELECT pg_reload_conf()']) await east.sql(text);
    await stopped(there, false);
    await west.until('it has started', () => !west.holds('Stopped'));
    await replicates(east, west, there);
    assert.match(await there.stage.kubectl('logs', west.primary()), /starting backup recovery/);
  });

  for (const [name, from, to, old] of [
    ['a switchover', east, west, here],
    ['the way back', west, east, there],
  ] as const)
    phase(`${name} loses nothing, and the old side follows`, async () => {
      await Promise.all([from.isHealthy(), to.follows()]);
      writer.takePauseMs();
      const output = await to.quorate('promote', '--yes', '--demote', `${old.stage.namespace}/orders`);
      assert.match(output, /Demotion done[\s\S]*Promotion done/);
      await writesGoOn(writer, to);
      const reported = /writes paused for .*/.exec(output)?.[0];
      console.log(`${name}: ${reported}; the client saw ${(writer.takePauseMs() / 1000).toFixed(1)} s`);
      await replicates(to, from, old);
      await writer.verify(to.addresses());
      await to.until('it is cleaned up', () => to.source()?.phase === 'Promoted');
      assert.equal(to.source()?.message, undefined);
    });

  phase('after a forced promotion, an old side that was not told is made read-only', async () => {
    await writer.stop();
    await stopped(here, true);
    await west.until(
      'the source is gone',
      () => east.holds('Stopped') && west.source()?.message?.startsWith(east.host),
    );
    assert.match(await west.quorate('promote', '--force', '--confirm', 'orders'), /Promotion done/);
    await stopped(here, false);
    await east.until('it says so', () => conditionOf(east.resource(), 'Degraded')?.reason === 'Superseded');
    await assert.rejects(east.sql('CREATE TABLE split ()'), /read-only/);
    await west.sql('CREATE TABLE later ()');
    await east.quorate('demote', '--discard', '--confirm', 'orders');
    for (const { metadata } of here.watched.pods('orders'))
      await east.until(`${metadata.name} follows`, () =>
        east.sql(`SELECT to_regclass('later')`, 'app', metadata.name).catch(() => ''),
      );
    await east.follows();
    await writer.verify(west.addresses());
  });
});
