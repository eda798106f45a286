import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile, rm } from 'node:fs/promises';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { runFolder } from '../../../services/cli/run-folder.ts';
import { readMetrics, sumOf } from '../../metrics.ts';
import { until } from '../../wait.ts';
import { type Fleet, limitMs } from './fleet.ts';

export const usageSettings = { QUORATE_USAGE_MS: '5000', QUORATE_HTTP_PORT: '0' };

/** The last chapter: it takes all that NATS and Redis have. */
export function usage({ dir, stack, environment }: Fleet): void {
  /** What each namespace held on average since then, of processors asked for and of storage; and the gaps that are told. */
  async function report(since: Date) {
    const args = [
      'services/cli/main.ts',
      'usage',
      '--since',
      since.toISOString(),
      '--by',
      'namespace',
      '--csv',
    ];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { env: environment });
    const rows = stdout
      .trim()
      .split('\n')
      .slice(1)
      .map((line) => line.split(','));
    // The sandbox measures nothing, so the whole time is a gap of one kind or the other.
    const held = rows.map(([, name, cpu, used, , , storage, , hours]) => [
      ...[name, (Number(cpu) / Number(hours)).toFixed(1), used, Math.round(Number(storage) / Number(hours))],
    ]);
    return { held, gaps: stderr };
  }
  const withSamples = (since: Date) =>
    until(
      'samples are counted',
      () => report(since).then((told) => told.gaps.includes('what pods used was not measured') && told),
      limitMs,
    );
  const held = [
    ['mail', '0.1', '', 10],
    ['shop', '0.2', '', 20],
  ];

  async function sampledBytes(measure: string): Promise<number> {
    const log = await readFile(stack.process('worker-1').logPath, 'utf8');
    const httpPort = Number([...log.matchAll(/"httpPort":(\d+)/g)].at(-1)?.[1]);
    const isOf = (labels: string) => labels.includes('cluster_namespace="shop"') && labels.includes(measure);
    return sumOf(await readMetrics({ httpPort }), 'quorate_usage_bytes', isOf);
  }

  test('what thirty clusters hold is told by namespace, and with its gaps when NATS and Redis are lost', async () => {
    const since = new Date();
    await until(
      'it is in the metrics',
      async () => (await sampledBytes('storage')) === 20 * 2 ** 30,
      limitMs,
    );
    assert.deepEqual((await withSamples(since)).held, held);

    const servers = ['nats-server', 'redis-server'].map((name) => stack.process(name));
    await Promise.all(servers.map((server) => server.stop()));
    for (const folder of [runFolder(dir).nats, `${runFolder(dir).redis}/dump.rdb`])
      await rm(folder, { recursive: true, force: true });
    await Promise.all(servers.map((server) => server.start()));
    const after = await withSamples(since);
    assert.deepEqual(after.held, held);
    assert.match(after.gaps, RegExp(`^Gap from ${since.toISOString().slice(0, 19)}Z to .*: no samples`, 'm'));
  });
}
