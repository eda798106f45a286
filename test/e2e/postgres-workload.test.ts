import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { describe } from 'node:test';
import { promisify } from 'node:util';
import { drawStatement, withIdentities } from '../explore/workloads/postgres.ts';
import { createRandom } from '../support/random.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { password, type Side, secretOf, sideOf } from './postgres-source.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { openStage, statusOf } from './stage.ts';

/** Random schema changes run during each way of copying, in one database for each seed. pg_dump is the judge. */

const [first, count] = [Number(process.env['SEED'] ?? randomInt(1e6)), Number(process.env['SEEDS'] ?? 3)];
console.log(`rerun: SEED=${first} SEEDS=${count} npx node test/e2e/main.ts postgres-workload`);
const randoms = new Map(
  Array.from({ length: count }, (_, index) => [`s${first + index}`, createRandom(first + index, 'workload')]),
);
const databases = [...randoms.keys()];

const seen = await openStage();
const { stage } = seen;
const [old, restored, migrated] = ['old', 'restored', 'migrated'].map((name) =>
  sideOf(seen, name, 900_000),
) as [Side, Side, Side];
const workers = [
  'max_logical_replication_workers',
  'max_worker_processes',
  'max_replication_slots',
  'max_wal_senders',
];
const config = {
  wal_level: 'logical',
  autovacuum: 'off',
  ...Object.fromEntries(workers.map((name) => [name, count + 12])),
};

async function shell(side: Side, script: string, input = ''): Promise<string> {
  const command = [
    'sh',
    '-ec',
    `PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"; ${script}`,
    'sh',
    ...databases,
  ];
  const args = [
    '--kubeconfig',
    stage.kubeconfigPath,
    'exec',
    '-i',
    side.primary(),
    '-c',
    'postgres',
    '--',
    ...command,
  ];
  const running = promisify(execFile)(process.env['KUBECTL'] ?? 'kubectl', args, { maxBuffer: 1 << 28 });
  running.child.stdin?.end(input);
  return (await running).stdout;
}

const work = (side: Side, length: number) =>
  shell(
    side,
    'psql --quiet >/dev/null 2>&1',
    [...randoms]
      .map(
        ([name, random]) =>
          `\\c ${name}\n${[...Array.from({ length }, () => drawStatement(random)), withIdentities, ''].join(';\n')}`,
      )
      .join(''),
  );

const dumpsOf = async (side: Side): Promise<string[]> =>
  (
    await shell(side, 'for name; do pg_dump --no-publications --no-subscriptions "$name"; echo END; done')
  ).split('\nEND\n');

/** The lines by table, so that the order of rows does not count. Version 15 has no MAINTAIN. */
const linesOf = (dump = ''): string[] =>
  dump
    .replace(/^GRANT MAINTAIN .*\n|,MAINTAIN/gm, '')
    .split(/^(?=COPY )/m)
    .flatMap((part) =>
      part
        .split('\n')
        .filter((line) => !/^(--|\\(un)?restrict|SELECT pg_catalog.setval)/.test(line))
        .sort(),
    );

/** Another version prints the same otherwise, so the source's dump goes through the copy's server. */
async function assertEqual(side: Side, dumps: string[], isSameVersion = false): Promise<void> {
  const found = await dumpsOf(side);
  for (const [index, name] of databases.entries()) {
    const dump = dumps[index] ?? '';
    const script = 'createdb judge; psql judge --set=ON_ERROR_STOP=1 >/dev/null; pg_dump judge; dropdb judge';
    const wanted = isSameVersion ? dump : await shell(side, script, dump);
    assert.deepEqual(linesOf(found[index]?.trim()), linesOf(wanted.trim()), name);
  }
  assert.match(dumps.join(), /^COPY .*\n\d/m);
}

/** Follows the advice of a refusal, which must name its databases unless a worker fails. */
async function copyAgain(side: Side, refusal: string, pod?: string): Promise<void> {
  console.log(`refused: ${refusal.slice(0, 300)}`);
  assert.match(refusal, /schema has changed|other contents in the copy|logical replication fails/);
  const failing = `SELECT datname FROM pg_database JOIN pg_subscription AS each ON pg_database.oid = subdbid
    JOIN pg_stat_subscription_stats ON subid = each.oid WHERE apply_error_count + sync_error_count > 0`;
  const named = refusal + (await side.sql(failing, 'postgres', pod));
  const resets = databases
    .filter((name) => named.includes(name))
    .map((name) => `ALTER DATABASE ${name} RESET quorate.source`);
  await side.sql(`BEGIN READ WRITE; ${resets.join('; ')}; COMMIT`, 'postgres', pod);
  await side.until('it has noticed', () => side.blocked() !== refusal);
}

async function upgrade(side: Side, majorUpgrade: string): Promise<void> {
  const target = await side.holdUpgrade({ version: '17.12', majorUpgrade });
  await work(side, 4);
  const dumps = await dumpsOf(side);
  await side.patch({ maintenance: null });
  await side.until('it is upgraded', async () => {
    if (side.blocked()) await copyAgain(side, side.blocked(), target);
    return statusOf(side.resource())['currentVersion'] === '17.12' && side.primary() === target;
  });
  await assertEqual(side, dumps);
}

describe('copies under schema changes', { concurrency: 1 }, () => {
  const phase = sequentialPhases();

  phase('a backup and PITR', async () => {
    await createSharedPvc(stage, 'backups', '4Gi');
    for (const each of [
      secretOf('known-password', { password }),
      secretOf('login', { username: 'postgres', password }),
    ])
      await stage.apply(each);
    await old.apply({ version: '15.18', members: 1, config, storage: { size: '4Gi' } });
    await old.isHealthy();
    await shell(old, `for name; do createdb --strategy=file_copy "$name"; done`);
    await old.sql(`ALTER ROLE postgres PASSWORD '${password}'`);
    await work(old, 150);
    await old.patch({
      backup: { to: { claim: { name: 'backups' } }, schedule: '0 0 1 1 *', continuous: true },
    });
    await old.until(
      'it is backed up',
      async () => (await work(old, 5)) === '' && old.holds('BackedUpContinuously'),
    );
    await work(old, 30);
    const [dumps, at] = [await dumpsOf(old), new Date().toISOString()];
    await work(old, 30);
    await restored.restore({ of: { kind: 'Postgres', name: 'old' }, at });
    await assertEqual(restored, dumps, true);
    for (const side of [old, restored]) await side.patch({ backup: null });
  });

  phase('pg_upgrade', async () => {
    await upgrade(restored, 'pg_upgrade');
    await stage.kubectl('delete', 'postgres', 'restored', '--wait=false');
  });

  phase('a migration', async () => {
    await migrated.apply({
      version: '17.12',
      members: 1,
      config,
      storage: { size: '4Gi' },
      source: { host: old.host, secret: 'login' },
    });
    await migrated.follows();
    await work(old, 4);
    await migrated.until('it is promoted', async () => {
      if (migrated.blocked()) await copyAgain(migrated, migrated.blocked());
      else if (migrated.holds('Replicating'))
        await migrated.quorate('promote', '--yes').catch(() => undefined);
      return migrated.source()?.phase === 'Promoted';
    });
    await assertEqual(migrated, await dumpsOf(old));
    await stage.kubectl('delete', 'postgres', 'migrated', '--wait=false');
  });

  phase('a logical upgrade', () => upgrade(old, 'logical'));
});
