import { setTimeout as sleep } from 'node:timers/promises';
import { type Binding, lanes } from '../driver.ts';
import { textOf } from '../writer.ts';
import type { DefaultClient, StartClient } from './client.ts';

/**
 * `main.ts ENGINE EVERY_MS [timeouts | workarounds]`: four request handlers and a waiter, with the binding in the environment. Each prints
 * `NAME ok WAITED_MS` or `NAME error TEXT`. It ends with its input.
 */

const [engine, every, mode] = process.argv.slice(2);
const [binding, everyMs] = [JSON.parse(process.env['BINDING'] ?? '') as Binding, Number(every)];
const { start, hasOneConnection } = (await import(`./${engine}.ts`)) as {
  start: StartClient;
  hasOneConnection?: true;
};
const options = mode === 'timeouts' ? JSON.parse(binding['node-options'] ?? '{}') : undefined;
const open = (): DefaultClient => start(binding, options, mode === 'workarounds');
const client = open();
const handlers = 4;

/** Repeats a write until it succeeds, so that one shard that is down stops it. */
async function handleRequests(index: number): Promise<never> {
  // One connection to any member would miss most faults.
  const { write } = hasOneConnection ? open() : client;
  console.log(`pool-${index} started`);
  for (let lane = (index * lanes) / handlers; ; lane = (lane + 1) % lanes) {
    const sinceMs = Date.now();
    const failed = (error: unknown) => console.log(`pool-${index} error ${textOf(error)}`);
    while (!(await write(lane).then(() => true, failed))) await sleep(everyMs);
    console.log(`pool-${index} ok ${Date.now() - sinceMs}`);
    // Two at a time, so that the pool keeps several connections.
    await sleep(everyMs - ((Date.now() + ((index % 2) * everyMs) / 2) % everyMs));
  }
}

async function keepWaiting(): Promise<void> {
  const { wait } = client;
  if (!wait) return;
  console.log('waiter started');
  let heardMs = Date.now();
  const onHeard = () => {
    console.log(`waiter ok ${Date.now() - heardMs}`);
    heardMs = Date.now();
  };
  for (; ; await sleep(everyMs))
    await wait(onHeard).catch((error) => console.log(`waiter error ${textOf(error)}`));
}

process.on('uncaughtException', (error) => console.log(`driver error ${textOf(error)}`));
process.stdin.resume().on('close', () => process.kill(process.pid, 'SIGKILL'));
await Promise.all([keepWaiting(), ...Array.from({ length: handlers }, (_, index) => handleRequests(index))]);
