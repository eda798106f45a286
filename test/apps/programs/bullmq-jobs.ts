import { createInterface } from 'node:readline';
import { Queue, QueueEvents, Worker } from 'bullmq';

const options = { connection: { url: process.env['REDIS_URL'] ?? '' }, prefix: 'bullmq' };
const queue = new Queue('records', options).on('error', console.error);
// By default it reads only the events after its first read, and the first job may finish before that.
const events = new QueueEvents('records', { ...options, lastEventId: '0-0' }).on('error', console.error);
new Worker('records', async ({ name }) => name, options).on('error', console.error);

for await (const record of createInterface(process.stdin))
  try {
    await (await queue.add(record, {})).waitUntilFinished(events, 30_000);
    console.log('records:', ...(await queue.getCompleted()).map(({ returnvalue }) => returnvalue));
  } catch (error) {
    console.log(`error: ${error}`);
  }
