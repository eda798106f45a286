import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { Redis } from 'ioredis';
import { beginAttempt, endAttempt } from '../../libs/queue/attempts.ts';
import { startRedis } from '../support/servers.ts';

const server = await startRedis();
const redis = new Redis(server.url);
after(async () => {
  redis.disconnect();
  await server.stop();
});

const verdictOn = async (id: string, isAlone: boolean, pauses?: number[]): Promise<string> =>
  (await beginAttempt(redis, 'local', { id, isAlone }, pauses)).verdict;

test('work that never ends is suspect at once, and waits after three attempts', async () => {
  const verdicts = [];
  for (const isAlone of [false, false, false, true, true, true])
    verdicts.push(await verdictOn('one', isAlone));
  assert.deepEqual(verdicts, ['runs', 'suspect', 'suspect', 'runs', 'runs', 'waits']);
  assert.equal(await verdictOn('another', false), 'runs');
});

test('after its last pause it is stopped', async () => {
  const verdicts = [];
  for (let count = 0; count < 4; count++) verdicts.push(await verdictOn('two', true, [0, 0]));
  assert.deepEqual(verdicts, ['runs', 'runs', 'stopped', 'stopped']);
});

test('one attempt that ends clears the count', async () => {
  for (let count = 0; count < 3; count++) await verdictOn('three', true);
  await endAttempt(redis, 'local', 'three');
  assert.deepEqual(await beginAttempt(redis, 'local', { id: 'three', isAlone: false }), {
    deaths: 0,
    verdict: 'runs',
  });
});
