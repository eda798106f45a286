import { Readable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { openStore } from '../../libs/store/open.ts';

/** A process for tests to kill: it starts an upload, reports midway, and never finishes. */
const [place, secret, mounted, name] = JSON.parse(process.argv[2] ?? '[]');
process.on('disconnect', () => process.exit());
const store = await openStore(place, secret, mounted);
const source = async function* () {
  for (let block = 0; block < 50; block++) yield Buffer.alloc(1 << 20, 'a backup that is never whole ');
  process.send?.('under way');
  for (;;) await sleep(1000);
};
await store.write(name, Readable.from(source(), { objectMode: false }), new AbortController().signal);
