import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { createPipeline } from './pipeline.ts';

test('events of different subjects are sent at once, and those of one subject in order', async () => {
  const [pipeline, stored, sent] = [createPipeline(), Promise.withResolvers<void>(), [] as string[]];
  const send = (event: string) => () => {
    sent.push(event);
    return stored.promise;
  };
  await pipeline.add('a', send('a1'));
  await pipeline.add('b', send('b1'));
  const adding = pipeline.add('a', send('a2'));
  await nextTurn();
  assert.deepEqual(sent, ['a1', 'b1']);
  stored.resolve();
  await adding;
  await pipeline.drained();
  assert.deepEqual(sent, ['a1', 'b1', 'a2']);
});

test('while NATS stores nothing, it stops taking events', async () => {
  const pipeline = createPipeline();
  let count = 0;
  const isTaken = () =>
    Promise.race([pipeline.add(`${count}`, () => new Promise(() => {})).then(() => true), nextTurn(false)]);
  while (await isTaken()) count++;
  assert.equal(count, 64);
});

test('nothing is sent after an event has failed', async () => {
  const pipeline = createPipeline();
  await pipeline.add('a', () => Promise.reject(new Error('stopped')));
  await assert.rejects(
    pipeline.add('a', () => assert.fail('it was sent')),
    /stopped/,
  );
  await assert.rejects(pipeline.drained(), /stopped/);
});
