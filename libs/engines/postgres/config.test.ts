import assert from 'node:assert/strict';
import { test } from 'node:test';
import { configText, loweredLimits, walRetention } from './config.ts';
import { postgresSpec } from './resource.ts';

test('a hot standby limit stays at the highest value of any member', () => {
  const running = [
    configText({ max_connections: 200 }),
    configText({ max_connections: 300, work_mem: '4MB' }),
  ];
  const wanted = configText({ max_connections: 150, work_mem: '1MB' });
  const kept = loweredLimits(wanted, running);
  assert.deepEqual(kept, ["max_connections = '300'"]);
  const text = `${wanted}${kept.join('\n')}\n`;
  assert.deepEqual(loweredLimits(wanted, [text]), kept, 'the limit stays');
  assert.deepEqual(loweredLimits(configText({ max_connections: 400 }), [text]), []);
  assert.deepEqual(loweredLimits(configText({ max_connections: 50 }), ['']), ["max_connections = '100'"]);
  assert.deepEqual(loweredLimits(wanted, []), [], 'without replicas, any value is allowed');
});

test('wal_keep_size is a tenth of the smallest volume, within bounds', () => {
  const kept = (...sizes: string[]) => walRetention(sizes)['wal_keep_size'];
  assert.deepEqual([kept('20Gi'), kept('1Ti', '10Gi'), kept('1Gi')], ['2048MB', '1024MB', '512MB']);
  assert.equal(kept('1Ti'), '4096MB');
});

test('settings managed by Quorate are rejected, including those for TLS', () => {
  for (const name of ['ssl', 'ssl_cert_file', 'listen_addresses'])
    assert.match(
      postgresSpec.safeParse({ config: { [name]: 'off' } }).error?.message ?? '',
      /Quorate sets this itself: remove it/,
    );
  assert.ok(postgresSpec.safeParse({ config: { work_mem: '4MB' } }).success);
});
