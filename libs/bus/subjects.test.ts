import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { isError } from '../errors/catalogue.ts';
import {
  decisionFilter,
  decisionSubject,
  eventFilter,
  eventSubject,
  objectFilter,
  parseDecisionSubject,
  parseEventSubject,
  redeliveredFilter,
  redeliveredSubject,
} from './subjects.ts';

/** Names as Kubernetes has them: a DNS subdomain. */
const name = fc.stringMatching(
  /^[a-z0-9]([-a-z0-9]{0,8}[a-z0-9])?(\.[a-z0-9]([-a-z0-9]{0,8}[a-z0-9])?){0,2}$/,
);
const key = fc.record({ engine: name, namespace: name, name }, { noNullPrototype: true });

test('an event subject has eight parts, and round-trips', async () => {
  const parts = fc.record(
    { kube: name, engine: name, namespace: name, cluster: name, resource: name, object: name },
    { noNullPrototype: true },
  );
  await fc.assert(
    fc.property(parts, (value) => {
      const subject = eventSubject(value);
      assert.equal(subject.split('.').length, 8);
      assert.deepEqual(parseEventSubject(subject), value);
      assert.equal(parseDecisionSubject(subject), undefined);
      const again = redeliveredSubject(value);
      assert.notEqual(again, subject);
      assert.deepEqual(parseEventSubject(again), value);
    }),
  );
});

test('a decision subject round-trips, and is the filter for its cluster', async () => {
  await fc.assert(
    fc.property(name, key, (kube, value) => {
      const subject = decisionSubject(kube, value);
      assert.deepEqual(parseDecisionSubject(subject), { kube, key: value });
      assert.equal(decisionFilter(kube, value), subject);
    }),
  );
});

test('the filters name one cluster or a whole kube', () => {
  const value = { engine: 'etcd', namespace: 'default', name: 'my.db' };
  assert.equal(eventFilter('local', value), 'quorate.events.local.etcd.default.my_db.>');
  assert.equal(eventFilter('local'), 'quorate.events.local.>');
  assert.equal(decisionFilter('local'), 'quorate.decisions.local.>');
  assert.equal(redeliveredFilter('local', value), 'quorate.redelivered.local.etcd.default.my_db.>');
  assert.equal(
    objectFilter('local', 'default', 'pods', 'my.db-1'),
    'quorate.events.local.*.default.*.pods.my_db-1',
  );
});

test('a name with characters that NATS reserves is rejected', () => {
  for (const bad of ['', 'a b', '*', '>', 'a_b', 'a\n']) {
    assert.throws(
      () => eventFilter('local', { engine: 'etcd', namespace: 'default', name: bad }),
      (error) => isError(error, 'BUS_SUBJECT'),
    );
  }
});

test('a foreign subject is not parsed', () => {
  for (const subject of [
    '',
    'quorate.events',
    'quorate.events.a.b.c.d.e',
    'quorate.events.a.b.c.d.e.f.g',
    'x.events.a.b.c.d.e.f',
  ]) {
    assert.equal(parseEventSubject(subject), undefined);
  }
});
