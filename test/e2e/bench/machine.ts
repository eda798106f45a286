import { readFile } from 'node:fs/promises';
import type { SandboxBench } from './bench.ts';
import { type Operator, parseLog, type Service } from './operator.ts';
import { dumpRedis } from './redis-dump.ts';

const names: Record<Service, RegExp> = {
  watcher: /^watcher$/,
  worker: /^worker-\d+$/,
  observer: /^observer$/,
};

/** Quorate as local processes. */
export function machineOperator({ natsUrl, redisUrl, processes }: SandboxBench): Operator {
  const logs = async (service: Service) => {
    const read = processes
      .filter(({ name }) => names[service].test(name))
      .map(async ({ name, logPath }) => [name, parseLog(await readFile(logPath, 'utf8'))] as const);
    return new Map(await Promise.all(read));
  };
  return {
    natsUrl,
    dumpRedis: () => dumpRedis(redisUrl),
    logs,
    async metricsUrls(service) {
      const ports = [...(await logs(service)).values()].map(
        (lines) => lines.findLast(({ httpPort }) => typeof httpPort === 'number')?.['httpPort'],
      );
      return ports.flatMap((port) => (port === undefined ? [] : [`http://127.0.0.1:${port}/metrics`]));
    },
  };
}
