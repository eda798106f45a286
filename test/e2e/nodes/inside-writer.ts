import { text } from 'node:stream/consumers';
import { until } from '../../support/wait.ts';
import { startWriter } from '../../support/writer.ts';
import { allLifecycles } from '../lifecycles/all.ts';

/** `inside-writer.ts CLUSTER ENDPOINT…` writes until its standard input ends, and then reads back from the endpoints named there. */

const [name = '', ...endpoints] = process.argv.slice(2);
const lifecycle = allLifecycles[name];
if (!lifecycle) throw new Error(`there is no cluster ${name}`);
const writer = startWriter({
  endpoints: () => endpoints,
  connect: lifecycle.connect,
  prefix: `${name}/inside/`,
  betweenWritesMs: 100,
  afterFailureMs: 500,
});
await until('it writes', () => writer.acknowledged() > 0, 120_000);
console.log('writing');
const all = (await text(process.stdin)).split(',');
await writer.stop();
await writer.verify(all);
process.exit(0);
