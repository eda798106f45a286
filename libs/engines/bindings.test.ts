import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type BindingDialect, bindingEntries } from '../members/auth/binding.ts';
import { cassandraRules } from './cassandra/rules.ts';
import { kafkaRules } from './kafka/rules.ts';
import { mysqlRules } from './mysql/rules.ts';
import { postgresRules } from './postgres/rules.ts';
import { redisRules } from './redis/rules.ts';

const dialects: Record<string, BindingDialect | undefined> = {
  postgresql: postgresRules.binding,
  cassandra: cassandraRules.binding,
  kafka: kafkaRules.binding,
  redis: redisRules.binding,
};

test('bindings have the keys that Spring Cloud Bindings reads', () => {
  const entriesFor = (type: string, host: string, user: string, authority?: string) =>
    bindingEntries({ type, scheme: type, host, port: 1, user }, { password: 'p', authority }, dialects[type]);
  assert.partialDeepStrictEqual(entriesFor('postgresql', 'h', 'app', 'CA'), {
    sslmode: 'verify-ca',
    sslrootcert: 'ca.crt',
  });
  assert.partialDeepStrictEqual(entriesFor('cassandra', 'h', 'app'), { 'contact-points': 'h', port: '1' });
  assert.partialDeepStrictEqual(entriesFor('kafka', 'h', 'app'), { 'bootstrap-servers': 'h:1' });
  assert.partialDeepStrictEqual(entriesFor('redis', 'a-client.b.svc', 'shop'), {
    'cluster.nodes': 'a-client.b.svc:1',
    url: 'redis://shop:p@a-client.b.svc:1',
  });
  const usual = ['type', 'host', 'port', 'uri', 'username', 'password', 'node-options'];
  assert.deepEqual(Object.keys(entriesFor('redis', 'a-client-primary.b-client.svc', 'default')), usual);
});

test('Spring finds no jdbc-url, which would replace the URL of an application that runs today', () => {
  const address = { scheme: 's', host: 'h', port: 1, database: 'a?b' };
  const entriesFor = (type: string, dialect?: BindingDialect) =>
    bindingEntries({ ...address, type }, {}, dialect);
  assert.match(entriesFor('postgres', postgresRules.binding)['jdbc-url'] ?? '', /^jdbc:postgresql:/);
  for (const entries of [
    entriesFor('postgresql', postgresRules.binding),
    entriesFor('mysql', mysqlRules.binding),
  ]) {
    assert.equal(entries['jdbc-url'], undefined);
    assert.match(entries['jdbc-uri'] ?? '', /h:1\/a%3Fb\?.*socketTimeout=5/);
  }
});
