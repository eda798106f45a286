import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'node:test';
import { jobVariable } from '../../libs/members/backup/job.ts';

test('an archiver that is stopped has not failed', async (t) => {
  // The driver takes a path for the folder of the server's socket, and this one has none.
  const host = import.meta.dirname;
  const job = {
    to: { claim: { name: 'backups' } },
    isEncrypted: false,
    engine: 'postgres',
    cluster: { kind: 'Postgres', namespace: 'default', name: 'example', uid: 'u1' },
    host,
    life: 'a',
  };
  const archiver = spawn(process.execPath, [join(import.meta.dirname, 'main.ts'), 'log', '127.0.0.1:0'], {
    env: { ...process.env, [jobVariable]: JSON.stringify(job) },
  });
  t.after(() => archiver.kill('SIGKILL'));
  const exited = once(archiver, 'exit');
  // It reports that the primary is away, and keeps trying.
  const [trouble] = await Promise.race([once(archiver.stderr, 'data'), exited]);
  assert.match(String(trouble), /ENOENT.*PGSQL/);
  archiver.kill('SIGTERM');
  assert.deepEqual(await exited, [0, null]);
});
