import type { Fields } from '../explore/checks/objects.ts';
import { merged, withoutLogin, withoutTls } from '../explore/engines.ts';
import { play } from '../explore/run/play.ts';
import type { Run } from '../explore/run/run.ts';
import { openSandbox, type Site } from '../explore/run/site.ts';
import { median } from './failover/table.ts';

/**
 * `npm run bench -- protections`: what TLS and synced writes cost in throughput. An engine's clusters run side by side and take turns
 * under load, so that a drift of the machine's speed affects all alike.
 */

const rounds = 4;
const seconds = 4;

interface Subject {
  title: string;
  start?: Fields;
  /** `durability: strict` changes how a healthy cluster writes. The others always sync. */
  canSkipSync?: true;
  /** A JVM compiles for this long. */
  warmUpSeconds?: number;
}

const subjects: Record<string, Subject> = {
  postgres: { title: 'PostgreSQL' },
  mysql: { title: 'MySQL', start: { tls: {} } },
  mongodb: { title: 'MongoDB' },
  etcd: { title: 'etcd', start: { tls: {} } },
  zookeeper: { title: 'ZooKeeper', warmUpSeconds: 20 },
  redis: { title: 'Redis', start: { shards: 1, replicas: 2 }, canSkipSync: true },
  nats: { title: 'NATS', canSkipSync: true },
  kafka: { title: 'Kafka', start: withoutLogin('kafka'), canSkipSync: true, warmUpSeconds: 25 },
  cassandra: { title: 'Cassandra', start: { members: 1 }, canSkipSync: true, warmUpSeconds: 25 },
};

/** The specs without either protection, with TLS, and with both. */
function variantsOf(engine: string, { start = {}, canSkipSync }: Subject): Fields[] {
  const unsynced = merged(start, canSkipSync && { allowWriteLoss: true });
  return [{ ...unsynced, ...withoutTls(engine) }, unsynced, ...(canSkipSync ? [start] : [])];
}

/** The median writes per second of each cluster. */
async function measure(runs: Run[], { warmUpSeconds = 3 }: Subject): Promise<number[]> {
  for (const { application } of runs) await application.saturate(warmUpSeconds);
  const rates = new Map(runs.map((run) => [run, [] as number[]]));
  for (let round = 0; round < rounds; round++)
    for (const run of round % 2 ? runs.toReversed() : runs)
      rates.get(run)?.push(await run.application.saturate(seconds));
  return [...rates.values()].map(median);
}

async function ratesOf(engine: string, subject: Subject, site: Site): Promise<number[]> {
  const variants = variantsOf(engine, subject).map((start) => ({
    start,
    ready: Promise.withResolvers<Run>(),
  }));
  const rates = Promise.all(variants.map(({ ready }) => ready.promise)).then((runs) =>
    measure(runs, subject),
  );
  const ended = variants.map(async ({ start, ready }, index) => {
    const outcome = await play(
      { engine, start, steps: [] },
      {
        site,
        folder: `.quorate/bench/${engine}-${index}`,
        signal: new AbortController().signal,
        async improvise(run) {
          run.defaults.stop();
          await run.application.pause(true);
          ready.resolve(run);
          await rates;
        },
      },
    );
    ready.reject(new Error(`${engine} did not start: ${outcome.error ?? outcome.findings[0]?.evidence}`));
  });
  await Promise.allSettled([rates, ...ended]);
  return rates;
}

const costOf = (before: number, after: number): string => `${Math.round(100 * (1 - after / before))} %`;

export async function measureProtections(log: (line: string) => void): Promise<void> {
  const engines = process.env['LIFE']?.split(',') ?? Object.keys(subjects);
  const site = await openSandbox(engines);
  log(
    '| Engine | Writes per second without TLS | With TLS | Cost of TLS | With TLS and sync | Cost of sync |',
  );
  log('|---|---|---|---|---|---|');
  try {
    for (const [engine, subject] of Object.entries(subjects).filter(([name]) => engines.includes(name))) {
      const [plain = 0, encrypted = 0, synced] = await ratesOf(engine, subject, site);
      const sync = synced === undefined ? ['', ''] : [synced, costOf(encrypted, synced)];
      log(`| ${[subject.title, plain, encrypted, costOf(plain, encrypted), ...sync].join(' | ')} |`);
    }
  } finally {
    await site.stop();
  }
}
