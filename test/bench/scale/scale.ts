import { fork } from 'node:child_process';
import { once } from 'node:events';
import { dimensions } from './dimensions.ts';
import type { Cost } from './measure.ts';

/** Prints a table with the cost of each operation at full size, and its ratio to that at a tenth. */
export async function measureScale(log: (line: string) => void): Promise<void> {
  const chosen = dimensions.filter(({ name }) => RegExp(process.env['ONLY'] ?? '', 'i').test(name));
  log('| Dimension | Operation | Time, ms | CPU, ms | Heap, MiB | Size, KiB |\n|---|---|---|---|---|---|');
  for (const { name, size, on, least = size / 10 } of chosen) {
    const usual = await costsOf(name, least);
    const large = usual && (await costsOf(name, size));
    let title = `${name}: ${least.toLocaleString('en')} to ${size.toLocaleString('en')}, ${on}`;
    if (!large) {
      log(`| ${title} | failed | | | | |`);
      process.exitCode = 1;
    }
    for (const [operation, cost] of Object.entries(large ?? {})) {
      const cell = (field: keyof Cost, unit = 1) => {
        const [value, base = 0] = [cost[field], usual?.[operation]?.[field]];
        return value === undefined
          ? ''
          : `${Math.round(value / unit).toLocaleString('en')} (${(value / base).toFixed(1)} ×)`;
      };
      log(
        `| ${title} | ${operation} | ${cell('ms')} | ${cell('cpuMs')} | ${cell('heapMib')} | ${cell('bytes', 1024)} |`,
      );
      title = '';
    }
  }
}

async function costsOf(name: string, count: number): Promise<Record<string, Cost> | undefined> {
  const execArgv = ['--expose-gc', '--max-semi-space-size=4'];
  const child = fork(new URL('./measure.ts', import.meta.url), [name, String(count)], { execArgv });
  let costs: Record<string, Cost> | undefined;
  child.on('message', (message: Record<string, Cost>) => {
    costs = message;
  });
  await once(child, 'close');
  return costs;
}
