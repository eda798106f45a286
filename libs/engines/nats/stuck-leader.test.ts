import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withStuckLeaders } from './stuck-leader.ts';

const silence = { state: 'Waiting', waitedMs: 4000, position: 'silent', isInferred: true };

async function readingWith({ leader = 'db-1', hasCpu = true, report = {}, isPeerDown = false }) {
  const facts = {
    pods: { ok: true, value: ['db-1', 'db-2'].map((name) => ({ name, ip: name })) },
    members: { 'db-1': { ok: false, disk: silence, ...report }, 'db-2': { ok: true } },
  };
  const peer = {
    leaders: async () => (isPeerDown ? Promise.reject(new Error('timeout')) : ['db-2', leader]),
    hasCpu: async () => hasCpu,
  };
  return (await withStuckLeaders(facts as never, () => peer, new AbortController().signal))['db-1']?.disk;
}

test('a silent member that has CPU and still leads a stream waits for its disk', async () => {
  const expected = { state: 'Waiting', waitedMs: 4000, position: 'leads', isSeenByPeers: true };
  assert.deepEqual(await readingWith({}), expected);
});

test('any other silent member is only hung, and so keeps its pod', async () => {
  const cases = {
    'it leads no stream': { leader: 'db-2' },
    'it is short of CPU': { hasCpu: false },
    'it answers late': { report: { answersLate: true } },
    'no peer answers': { isPeerDown: true },
  };
  for (const [title, each] of Object.entries(cases)) assert.equal(await readingWith(each), silence, title);
});
