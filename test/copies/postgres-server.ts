import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';
import { Client } from 'pg';
import { connectPostgres } from '../../libs/engines/postgres/client/client.ts';
import { type RunSql, sqlRunner } from '../../libs/engines/postgres/client/connection.ts';
import { servers } from '../../libs/engines/postgres/local-programs.ts';
import { startScript } from '../../libs/engines/postgres/pod/start.ts';
import { loopbackHosts, scriptedMember } from '../support/start-script.ts';
import { until } from '../support/wait.ts';
import { password } from './mysql/servers.ts';

export const optionsOf = ({ signal }: TestContext) => ({ timeoutMs: 60_000, signal, password });

interface Variant {
  settings?: string;
  script?: string;
  /** Runs on the empty data folder. */
  prepare?(folder: string): Promise<void>;
}

/** A member on loopback, by its own start script. */
export async function postgresFor(
  t: TestContext,
  primary?: string,
  { settings = '', script = startScript, prepare }: Variant = {},
) {
  // A kill would leave the script's server running, so this hook comes first.
  t.after(() => member.stop());
  const member = scriptedMember(t, loopbackHosts(1).join(), servers.user, { mountsData: true });
  const { host, folder } = member;
  const askAsQuorate = sqlRunner(host, optionsOf(t));
  /** As a DBA, with the database's own search path. */
  const ask: RunSql = async (text, database = 'postgres') => {
    const client = await logIn('quorate-admin', database);
    try {
      return [await client.query(text)].flat().at(-1)?.rows ?? [];
    } finally {
      await client.end();
    }
  };
  const login = { PASSWORD: password, MEMBERS_PASSWORD: password, PGPASSFILE: `${folder}/passwords` };
  await prepare?.(folder);
  await member.start(script, [primary ? 'later' : 'first'], {
    ...login,
    PGHOST: folder,
    SETTINGS: settings,
    ...(primary && { PRIMARY: primary }),
  });
  await until('it serves', () => ask('SELECT 1').catch(() => false), 120_000).catch(() =>
    assert.fail(member.output()),
  );
  async function logIn(user: string, database: string): Promise<Client> {
    const client = new Client({ host, user, password, database }).on('error', () => undefined);
    await client.connect();
    return client;
  }
  return {
    host,
    folder,
    ask,
    askAsQuorate,
    logIn,
    output: member.output,
    admin: connectPostgres(host, optionsOf(t)),
  };
}
