import assert from 'node:assert/strict';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';
import { runInContainer } from '../../../members/testing/in-container.ts';
import { changeBetween, settingsText } from '../config.ts';

const optionsFor = (limitMib: number | 'max', file = ''): string =>
  runInContainer(
    `${script('libs/engines/mysql/pod/memory.sh')}\nmemory_options "$FILE"`,
    { 'memory.max': limitMib === 'max' ? limitMib : String(limitMib * 2 ** 20) },
    { FILE: file },
  );

const poolFor = (limitMib: number | 'max', file?: string): string | undefined =>
  /^innodb_buffer_pool_size=(.*)$/m.exec(optionsFor(limitMib, file))?.[1];

test('the buffer pool follows the memory limit, and leaves room for the server', () => {
  assert.deepEqual(
    [512, 1024, 2048, 4000, 4096, 15_000].map((limit) => poolFor(limit)),
    ['128M', '256M', '1024M', '1920M', '3072M', '10240M'],
  );
  assert.match(optionsFor(1024), /message_cache_size=128M/);
  assert.equal(poolFor('max'), undefined);
});

test('the largest transaction follows the memory limit, and is never below the default', () => {
  assert.doesNotMatch(optionsFor(1024), /transaction_size_limit/);
  assert.match(optionsFor(4096), /transaction_size_limit=512M/);
  assert.equal(optionsFor('max'), 'loose_group_replication_transaction_size_limit=1000M');
});

test('my.cnf takes precedence', () => {
  for (const line of ['innodb-buffer-pool-size = 1G', 'loose_innodb_dedicated_server'])
    assert.equal(poolFor(4096, `[mysqld]\n${line}`), undefined);
  assert.equal(poolFor(4096, '# innodb_buffer_pool_size=1G'), '3072M');
});

test('a member restarts when my.cnf no longer sizes the buffer pool', () => {
  const [sized, plain] = [settingsText('own', ['innodb_buffer_pool_size=1G']), settingsText('own', [])];
  assert.deepEqual(changeBetween(sized, plain), { values: {}, restartFor: ['innodb_buffer_pool_size'] });
  assert.deepEqual(changeBetween(plain, sized).restartFor, []);
});
