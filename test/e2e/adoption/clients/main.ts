import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { OpenClient } from './client.ts';

/**
 * `main.ts ENGINE`, with the login in LOGIN. Two handlers write, and print `ok KEY` or `error TEXT`. A failed write is not
 * repeated. For each line of its input it prints `keys A B …`, and it ends with that input.
 */

const { open } = (await import(`./${process.argv[2]}.ts`)) as { open: OpenClient };
const client = open(JSON.parse(process.env['LOGIN'] ?? ''));
const run = Date.now().toString(36);
const failed = (error: unknown) => console.log(`error ${String(error).replaceAll('\n', ' ')}`);

async function handleRequests(name: string): Promise<never> {
  for (let number = 1; ; number++) {
    const key = `${name}${run}-${number}`;
    await client.write(key).then(() => console.log(`ok ${key}`), failed);
    await sleep(50);
  }
}

createInterface(process.stdin)
  .on('line', () => client.keys().then((keys) => console.log(`keys ${keys.join(' ')}`), failed))
  .on('close', () => process.kill(process.pid, 'SIGKILL'));
await Promise.all(['a', 'b'].map(handleRequests));
