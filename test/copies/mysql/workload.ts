import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { drawStatement, dumpScript } from '../../explore/workloads/mysql.ts';
import { createRandom } from '../../support/random.ts';
import type { Server } from './servers.ts';

/** Runs the explorer's workload in one database for each seed, and judges copies by mysqldump. */

const first = Number(process.env['SEED'] ?? randomInt(1e6));
const seeds = Array.from({ length: Number(process.env['SEEDS'] ?? 3) }, (_, index) => first + index);

export const rerun = `SEED=${first} SEEDS=${seeds.length} npx node --test test/copies/mysql.test.ts`;

export interface Workload {
  /** So many statements for each seed. */
  run(statements: number): Promise<void>;
  /** Only the statements that match are sent. */
  during<Result>(work: () => Promise<Result>, only?: RegExp): Promise<Result>;
  accepted: number;
}

export function workloadOn(server: Server): Workload {
  const streams = seeds.map((seed) => ({ database: `seed${seed}`, random: createRandom(seed, 'mysql') }));
  async function runWhile(goesOn: (turn: number) => Promise<boolean>, only = /./): Promise<void> {
    const running = streams.map(async ({ database, random }) => {
      const session = await server.connect();
      try {
        await session.query(`USE ${database}`);
        for (let turn = 0; await goesOn(turn); turn++) {
          const statement = drawStatement(random);
          if (only.test(statement))
            await session.query(statement).then(
              () => workload.accepted++,
              (error) => assert.ok(error.sqlState, error),
            );
        }
      } finally {
        session.destroy();
      }
    });
    await Promise.all(running);
  }
  const workload: Workload = {
    accepted: 0,
    async run(statements) {
      await server.sql(...streams.map(({ database }) => `CREATE DATABASE IF NOT EXISTS ${database}`));
      await runWhile(async (turn) => turn < statements);
    },
    async during(work, only) {
      let isWorking = true;
      const running = runWhile(() => sleep(20 * seeds.length).then(() => isWorking), only);
      try {
        return await work();
      } finally {
        isWorking = false;
        await running;
      }
    },
  };
  return workload;
}

export type Dumps = Record<string, string>;

/** Without those on dropped tables and columns, which a migration leaves out by name. */
const grants = [
  'SELECT user, host, account_locked, max_user_connections, process_priv, HEX(authentication_string) FROM mysql.user',
  'SELECT user, host, db, insert_priv, grant_priv FROM mysql.db',
  'SELECT user, host, priv, with_grant_option FROM mysql.global_grants',
  'SELECT to_user AS user, to_host, from_user, from_host FROM mysql.role_edges',
  'TABLE mysql.default_roles',
  'SELECT user, db, routine_name, proc_priv FROM mysql.procs_priv JOIN mysql.user USING (user, host)',
  `SELECT user, db, table_name, table_priv FROM mysql.tables_priv WHERE table_priv LIKE 'Select%'
    AND (db, table_name) IN (SELECT table_schema, table_name FROM information_schema.tables)`,
];

export async function dumpsOf(server: Server): Promise<Dumps> {
  const dumps: Dumps = {};
  for (const seed of seeds)
    dumps[`seed ${seed}`] = await server.shell(
      dumpScript.replace('--databases workload', `--databases seed${seed}`),
    );
  for (const query of grants)
    dumps[query] = await server.sql(
      `SELECT * FROM (${query}) AS found WHERE user LIKE 'workload%' ORDER BY 1, 2, 3, 4`,
    );
  return dumps;
}

/** The first line that differs, for each dump. */
export const differencesOf = (source: Dumps, copy: Dumps): string[] =>
  Object.keys(source).flatMap((name) => {
    const [there = [], here = []] = [source, copy].map((dumps) => `${dumps[name]}\nthe end`.split('\n'));
    const at = there.findIndex((line, index) => line !== here[index]);
    return at < 0 ? [] : `${name}: ${there[at]?.slice(0, 300)} became ${here[at]?.slice(0, 300)}`;
  });
