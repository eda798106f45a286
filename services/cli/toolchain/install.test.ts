import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { freshFolder } from '../../../test/support/command.ts';
import { findPrivilege, installPackages } from './install.ts';

test('sudo is not run before the user agrees, and what it prints is held back', async (t) => {
  const dir = freshFolder(t);
  writeFileSync(join(dir, 'sudo'), `#!/bin/sh\n: >'${dir}/ran'\necho 'Reading package lists'\n`, {
    mode: 0o755,
  });
  process.env['PATH'] = dir;
  assert.equal(await findPrivilege(async () => false, 1000), undefined);
  assert.ok(!existsSync(join(dir, 'ran')));
  const sudo = (await findPrivilege(async () => true, 1000)) ?? assert.fail();
  assert.deepEqual(await installPackages(['any'], sudo), { exitCode: 0, output: 'Reading package lists\n' });
  assert.deepEqual(await findPrivilege(() => assert.fail('root is not asked'), 0), []);
});
