import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../libs/members/scripts/load.ts';
import { loginText } from './clients.ts';

test('a script gets any password as it is, keeps the exit code, and leaves no file', (t) => {
  const parent = mkdtempSync(join(tmpdir(), 'shell-'));
  t.after(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, 'login');
  const password = `it's "$(exit 1)" \\ \`x\`\n;`;
  mkdirSync(folder);
  writeFileSync(
    join(folder, 'login'),
    loginText({ host: 'service', password, 'ca.crt': 'the CA' }, 'member'),
  );
  const client = `printf '%s|' "$DB_HOST" "$DB_PASSWORD" "$(cat "$DB_CA")" "$@"; sh -c 'exit 7'`;
  const text = `${script('libs/members/scripts/shell-login.sh')}\n${client}`;
  const { stdout, status } = spawnSync('sh', ['-c', text, 'shell', folder, 'a b'], { encoding: 'utf8' });
  assert.deepEqual([stdout, status, existsSync(folder)], [`member|${password}|the CA|a b|`, 7, false]);
});
