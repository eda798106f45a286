import { appendFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { toyEngine } from './engine.ts';
import type { ToyFacts } from './observe.ts';
import type { ToySpec } from './resource.ts';

/** As the kernel ends a process that is out of memory. The file in FATAL_TOYS gets a line for each death. */
function die(name: string): void {
  appendFileSync(process.env['FATAL_TOYS'] ?? '', `${name}\n`);
  process.kill(process.pid, 'SIGKILL');
}

/** The minimal engine, whose `spec.value` can make it end its worker. */
export const fatalToyEngine: Engine<ToySpec, ToyFacts> = {
  ...toyEngine,
  async observe(context) {
    if (Object(context.resource?.['spec']).value === 'fatal observation') die(context.key.name);
    return toyEngine.observe(context);
  },
  steps: {
    async writeConfigMap(args, context) {
      const { value } = args.object.data;
      // So that the two are running at the same time.
      if (value === 'slow') await sleep(1000);
      if (value === 'fatal step') await sleep(300).then(() => die(context.key.name));
      return (await toyEngine.steps['writeConfigMap']?.(args, context)) ?? { outcome: 'done' };
    },
  },
};
