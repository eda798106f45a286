import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { EtcdClient } from './client/client.ts';
import { queryMember } from './client/facts.ts';
import { tie } from './replication.ts';

/** A follower that has applied this many of 5,000 entries. */
function factWith(raftAppliedIndex: string) {
  const status = { memberId: 'b', leaderId: 'a', alarms: [], raftIndex: '5000', raftAppliedIndex };
  const client = { status: async () => status, readLinearizable() {}, members: async () => [], close() {} };
  return queryMember(() => client as unknown as EtcdClient)('b:2379', new AbortController().signal);
}

test('lag is the number of unapplied entries, and a small lag changes no fact', async () => {
  const { lag, behind } = tie(await factWith('2500'), 'b', {});
  assert.deepEqual({ lag, behind }, { lag: 'behind', behind: { over: 1000, unit: 'entries' } });
  assert.deepEqual(await factWith('4900'), await factWith('5000'));
  assert.equal(tie(await factWith('0'), 'b', {}).lag, 'in step', 'not reported before 3.4');
});
