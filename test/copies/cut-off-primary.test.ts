import './mysql/programs.ts';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { type TestContext, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../support/wait.ts';
import { primaryFor, serverFor } from './mysql/servers.ts';
import { postgresFor } from './postgres-server.ts';

/** A primary that may have been replaced ends its clients' sessions by itself. Frozen peers stand in for a partition. */

/** Longer than a primary waits before it ends sessions. */
const graceMs = 14_000;

async function untilEnded(t: TestContext, read: () => Promise<unknown>): Promise<void> {
  const beganMs = performance.now();
  const fails = (): Promise<boolean> =>
    read().then(
      () => false,
      () => true,
    );
  await until('the session is ended', fails, 120_000);
  t.diagnostic(`the client got an error after ${Math.round(performance.now() - beganMs)} ms`);
}

test('PostgreSQL refuses clients only while it reaches neither a standby nor Quorate', async (t) => {
  const primary = await postgresFor(t);
  const client = await primary.logIn('app', 'app');
  const read = () => client.query('SELECT 1');
  const replica = await postgresFor(t, primary.host);
  await until('it streams', async () => (await primary.admin.look()).copies.length > 0, 60_000);
  await primary.admin.confirmBy({ count: 1, names: ['anew'] });
  const [{ pid = 0 } = {}] = await replica.ask<{ pid: number }>('SELECT pid FROM pg_stat_wal_receiver');
  const signal = (name: string) => replica.ask(`COPY (SELECT WHERE false) TO PROGRAM 'kill -${name} ${pid}'`);

  // Without Quorate.
  await sleep(graceMs);
  await read();

  // Without the standby.
  await signal('STOP');
  for (let renewals = 0; renewals < 4; renewals++) {
    await until('it asks for a lease', async () => (await primary.admin.look()).isUnconfirmed, 60_000);
    await primary.admin.renewLease?.();
    await until('it has its lease', async () => !(await primary.admin.look()).isUnconfirmed, 60_000);
  }
  await read();

  // Without both.
  await untilEnded(t, read);
  await assert.rejects(primary.logIn('app', 'app'), /pg_hba.conf rejects/);

  await signal('CONT');
  const logsIn = () =>
    primary.logIn('app', 'app').then(
      (session) => session.end().then(() => true),
      () => false,
    );
  await until('it admits clients again', logsIn, 60_000);
});

test('MySQL ends sessions once most of its group is unreachable, and not with half of it', async (t) => {
  const [primary, second, third] = [await primaryFor(t), await serverFor(t), await serverFor(t)];
  const client = await primary.connect();
  client.on('error', () => undefined);
  const read = () => client.query('SELECT 1');
  const signal = (name: NodeJS.Signals, ...servers: { folder: string }[]): void => {
    for (const { folder } of servers)
      process.kill(Number(readFileSync(`${folder}/mysqld.pid`, 'utf8')), name);
  };
  const countIn = async (state: string): Promise<number> =>
    Number(
      await primary.sql(
        `SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_state = '${state}'`,
      ),
    );
  await Promise.all([second.start(), third.start()]);
  await second.joinGroup(primary);

  signal('SIGSTOP', second);
  await until('the other member is unreachable', async () => (await countIn('UNREACHABLE')) === 1, 60_000);
  await sleep(graceMs / 2);
  await read();
  signal('SIGCONT', second);
  await until('it is back', async () => (await countIn('ONLINE')) === 2, 120_000);

  await third.joinGroup(primary);
  signal('SIGSTOP', second, third);
  await untilEnded(t, read);
});
