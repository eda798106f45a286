import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { freshFolder } from '../../../test/support/command.ts';
import { runInContainer } from '../../members/testing/in-container.ts';
import { checkBackup } from './rules.ts';

test('a restore on Redis 6 is refused, since it would start empty', (t) => {
  const dir = freshFolder(t);
  writeFileSync(join(dir, 'shard-000.rdb'), '');
  writeFileSync(join(dir, 'redis-check-rdb'), '#!/bin/sh\n', { mode: 0o755 });
  const checkOn = (version: string) => {
    writeFileSync(join(dir, 'redis-server'), `#!/bin/sh\necho 'Redis server v=${version} sha=0'\n`, {
      mode: 0o755,
    });
    return runInContainer(
      checkBackup(true).replace('/data/backup', dir),
      {},
      { PATH: `${dir}:${process.env['PATH']}` },
    );
  };
  assert.throws(() => checkOn('6.2.16'), { status: 1, stdout: /needs Redis 7\.0 or later/ });
  for (const version of ['7.0.15', '10.0.0']) assert.equal(checkOn(version), '');
});
