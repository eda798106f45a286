import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { freePort } from '../../../services/cli/processes/servers.ts';
import { sandboxNode } from '../../e2e/bench/node.ts';
import { chosenLifecycles } from '../../e2e/lifecycles/all.ts';
import type { Lifecycle } from '../../e2e/lifecycles/lifecycle.ts';
import { readMetrics } from '../../support/metrics.ts';
import { type Installation, install, patiently } from '../installation.ts';
import { ownMiB } from '../memory.ts';

/** Creates, breaks and deletes clusters of all engines in rounds. After each round it prints what the operator still holds. */
export async function measureAge(log: (line: string) => void): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const dir = await mkdtemp(join(tmpdir(), 'quorate-age-'));
  opened.defer(() => rm(dir, { recursive: true }));
  const [lifecycles, httpPort, file] = [chosenLifecycles(), await freePort(), join(dir, 'census')];
  const installation = await install(
    opened,
    lifecycles.map(([, lifecycle]) => lifecycle),
    {
      CENSUS: file,
      QUORATE_HTTP_PORT: String(httpPort),
      NODE_OPTIONS: `--import=${import.meta.resolve('./census.ts')}`,
    },
  );
  const { stack } = installation;
  const redis = opened.adopt(new Redis(stack.redisUrl), (each) => each.disconnect());
  const operator = stack.process('operator');
  const { pid } = operator;
  const startMs = Date.now();
  const minutes = () => Math.floor((Date.now() - startMs) / 60_000);
  for (let round = 1; minutes() < Number(process.env['MINUTES'] ?? 120); round++) {
    for (const [name, lifecycle] of lifecycles) await live(installation, `${name}${round}`, lifecycle);
    // Timeouts and kept connections end meanwhile.
    await sleep(90_000);
    if (operator.pid !== pid) throw new Error('the operator has restarted');
    const memory = {
      operatorMib: Math.round(ownMiB(pid)),
      natsMib: Math.round(ownMiB(stack.process('nats-server').pid)),
    };
    await rm(file, { force: true });
    operator.kill('SIGUSR2');
    await patiently('the operator has counted', () => existsSync(file));
    const series = (await readMetrics({ httpPort })).match(/^\w/gm)?.length;
    const census = {
      ...JSON.parse(await readFile(file, 'utf8')),
      series,
      redisKeys: await redis.dbsize(),
      ...memory,
    };
    log(
      `${minutes()} minutes, ${round * lifecycles.length} clusters: ${Object.entries(census)
        .map((entry) => entry.join(' '))
        .join(', ')}`,
    );
  }
}

/** A member freezes, and its pod is then deleted. */
async function live({ create, kubectl }: Installation, name: string, lifecycle: Lifecycle): Promise<void> {
  const isHeavy = ['mysql', 'cassandra', 'zookeeper', 'kafka'].includes(lifecycle.engine);
  const { pods, type, untilReady } = await create(
    name,
    lifecycle,
    isHeavy ? { members: 1, racks: null, topics: null } : {},
  );
  const frozen = (await pods()).slice(0, 1);
  await sandboxNode.signal(frozen, 'SIGSTOP');
  await sleep(30_000);
  await kubectl.run(
    'delete',
    'pod',
    ...frozen.map(({ metadata }) => metadata.name),
    '--grace-period=1',
    '--ignore-not-found',
    '--wait=false',
  );
  await sleep(15_000);
  // The others are deleted while they recover.
  if (!isHeavy) await untilReady();
  await kubectl.run('delete', `${type.plural}.${type.group}`, name);
  await patiently(`the pods of ${name} are gone`, async () => (await pods()).length === 0);
  await kubectl.run('delete', 'pvc', '--all');
}
