/**
 * A worker process for the queue tests to kill and freeze: `<url> <kube> <lock> <stalled>`. Its handler prints `began`,
 * works until aborted, and then, too late, requests an immediate requeue. A key ending in `brief` is requeued after two
 * seconds.
 */
import { startWorker } from '../../libs/queue/worker.ts';
import { createLog } from '../../libs/service/log.ts';

const [url = '', kube = '', lockDurationMs, stalledIntervalMs] = process.argv.slice(2);
const worker = startWorker(
  {
    url,
    kube,
    concurrency: 1,
    log: createLog('queue-worker'),
    lockDurationMs: Number(lockDurationMs),
    stalledIntervalMs: Number(stalledIntervalMs),
  },
  async (task, signal) => {
    console.log(`began ${task.key}`);
    if (task.key.endsWith('/brief')) return { requeueAfterMs: 2000 };
    await new Promise((resolve) => signal.addEventListener('abort', resolve));
    console.log('aborted');
    return { requeueAfterMs: 1 };
  },
);
process.once('SIGTERM', () => {
  worker.close().then(
    () => process.exit(0),
    () => process.exit(1),
  );
});
