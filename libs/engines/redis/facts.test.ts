import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nodeFact } from './facts.ts';
import { serverFact } from './primary/facts.ts';

test('Valkey reports its own version, not the Redis version that it is compatible with', () => {
  const info = 'redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.1\r\nrole:master\r\n';
  const nodes = 'abc 10.0.0.1:6379@16379,example-1 myself,master - 0 0 1 connected';
  assert.equal(nodeFact(nodes, 'cluster_state:ok', info).version, '9.1.1');
  assert.equal(serverFact(info).version, '9.1.1');
  assert.equal(serverFact('redis_version:8.0.2\r\nrole:master\r\n').version, '8.0.2');
});
