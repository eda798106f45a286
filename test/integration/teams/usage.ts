import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { apiVersionOf, labels, resourceTypes } from '../../../libs/kube/object.ts';
import { backupType } from '../../../libs/members/backup/backup-resource.ts';
import { podMetricsType } from '../../../libs/usage/measure.ts';
import { runFolder } from '../../../services/cli/run-folder.ts';
import { sumOf } from '../../support/metrics.ts';
import { redisCommand } from '../../support/servers.ts';
import { startService } from '../../support/service-process.ts';
import { until } from '../../support/wait.ts';
import { clusters, type Fleet, limitMs } from './fleet.ts';

const gibibyte = 2 ** 30;

type Row = Record<string, string>;

/** The average of a column over the rows of this name. Their PVCs request a constant `claimedGib`. */
function average(rows: Row[], name: string, column: string, claimedGib: number): number {
  const own = rows.filter((row) => (row['cluster'] ?? row['namespace']) === name);
  const total = (of: string) => own.reduce((sum, row) => sum + Number(row[of]), 0);
  return (total(column) / total('storage_asked_gib_hours')) * claimedGib;
}

const isNear = (found: number, wanted: number) =>
  assert.ok(Math.abs(found / wanted - 1) < 0.05, `${found} is not near ${wanted}`);

/** The last phase: it stops the worker and wipes NATS and Redis. */
export function usage({ dir, stack, environment, kube, create, holds }: Fleet): void {
  const run = (...args: string[]) =>
    promisify(execFile)(process.execPath, ['services/cli/main.ts', 'usage', ...args], { env: environment });

  async function report(since: string, ...args: string[]) {
    const { stdout, stderr: gaps } = await run('--since', since, '--csv', ...args);
    const [heading = [], ...lines] = stdout
      .trim()
      .split('\n')
      .map((line) => line.split(','));
    const rows = lines.map(
      (cells): Row => Object.fromEntries(heading.map((column, index) => [column, cells[index] ?? ''])),
    );
    return { rows, gaps };
  }

  /** The sandbox has no metrics-server. A custom resource serves the same path, for every pod but one. */
  async function serveMetrics(): Promise<void> {
    const { group, version, kind, plural } = podMetricsType;
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = [{ name: version, served: true, storage: true, schema }];
    const spec = { group, scope: 'Namespaced', names: { kind, plural }, versions };
    await create(resourceTypes.customResourceDefinition, { name: `${plural}.${group}` }, spec);
    await until('it is served', () => kube.list(podMetricsType).catch(() => false), limitMs);
    for (const { namespace, name } of clusters.filter((cluster) => cluster.name !== 'app39')) {
      await kube.create(podMetricsType, {
        apiVersion: apiVersionOf(podMetricsType),
        kind,
        metadata: { namespace, name: `${name}-0`, labels: { [labels.managedBy]: labels.managedByValue } },
        containers: [{ name: 'app', usage: { cpu: '250000000n', memory: '524288Ki' } }],
      });
    }
  }

  test('usage is sampled by default, and the table says what is not measured', async () => {
    const { stdout, stderr } = await until(
      'there is a sample',
      () =>
        run('--since', '30d', '--by', 'namespace').then(
          (reported) => reported.stderr.includes('not measured') && reported,
        ),
      limitMs,
    );
    assert.match(
      stdout,
      /^from +namespace +cpu_asked_core_hours +cpu_used_core_hours .*\n\S+ +data .*\n\S+ +mail .*\n\S+ +shop /,
    );
    // Seven amounts, of which the three for actual use are dashes, and three gaps. Then the availability.
    assert.match(stdout, /^\S+ +shop( +\d+\.\d\d +-){3}( +\d+\.\d\d){4}( +\d+\.\d+){5}$/m);
    assert.match(stderr, /CPU and memory usage was not measured \(metrics-server does not respond/);
    assert.match(stderr, /storage usage was not measured \(.*worker\.exec/);
  });

  test('with metrics-server and exec permission', async (t) => {
    await serveMetrics();
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    await create(resourceTypes.claim, { namespace: 'data', name: 'backups' }, claim);
    const asked = { cluster: { kind: 'Postgres', name: 'shop' }, to: { claim: { name: 'backups' } } };
    await create(backupType, { namespace: 'data', name: 'today' }, asked);
    await holds(backupType, 'data', 'today', 'Complete');
    const { sizeBytes = 0 } = ((await kube.get(backupType, 'data', 'today'))?.['status'] ?? {}) as {
      sizeBytes?: number;
    };
    const write = ['sh', '-c', 'head -c 8388608 /dev/urandom > /data/file'];
    const written = await kube.exec({ namespace: 'shop', name: 'app10-0', container: 'app' }, write, {
      timeoutMs: limitMs,
    });
    assert.deepEqual(written, { exitCode: 0, output: '' });

    await stack.process('worker-1').stop();
    // Redis would remember that the next sample is due in a quarter of an hour.
    await redisCommand({ url: stack.redisUrl }, 'FLUSHALL');
    // Earlier than every sample of this worker, since one in progress may outlast the loss of NATS.
    const since = new Date().toISOString();
    // A sample measures PVCs for about half of its period, and skips the rest.
    const settings = { QUORATE_USAGE_MS: '20000', QUORATE_USAGE_EXEC: 'true' };
    const worker = startService(t, [process.execPath, 'services/worker/main.ts'], {
      ...environment,
      ...settings,
    });

    let lastGaps = '';
    /** Covers the command's startup time, once a sample with every PVC applies to it. */
    const measured = (...args: string[]) =>
      until(
        'all claims are measured',
        async () => {
          const reported = await report(new Date().toISOString(), ...args);
          lastGaps = reported.gaps;
          return !/no samples|storage usage/.test(lastGaps) && reported;
        },
        limitMs,
      ).catch((cause: unknown) => {
        throw new Error(`the last report said: ${lastGaps}`, { cause });
      });

    await t.test('the metrics have the requests and usage of thirty clusters', async () => {
      const read = (text: string, unit: string, measure: string, whose: string) =>
        sumOf(text, `quorate_usage_${unit}`, (each) => each.includes(whose) && each.includes(`"${measure}"`));
      const text = await until(
        'a sample has the file',
        async () => {
          const { text = '' } = (await worker.get('/metrics')) ?? {};
          return read(text, 'bytes', 'storageUsed', '"app10"') >= 2 ** 23 && text;
        },
        limitMs,
      );
      const ofShop = (unit: string, measure: string) => read(text, unit, measure, 'cluster_namespace="shop"');
      isNear(ofShop('cores', 'cpuAsked'), 0.2);
      assert.deepEqual(
        [
          ofShop('cores', 'cpuUsed'),
          ...['memoryAsked', 'memoryUsed', 'storageAsked'].map((each) => ofShop('bytes', each)),
        ],
        [5, 320 * 2 ** 20, 10 * gibibyte, 20 * gibibyte],
      );
      assert.equal(read(text, 'bytes', 'backups', 'engine="postgres"'), sizeBytes);
      assert.match(text, /cluster="app39",measure="cpuAsked"/);
      assert.doesNotMatch(text, /cluster="app39",measure="cpuUsed"/);
    });

    await t.test('usage is reported by cluster and hour, with a gap for an unmeasured pod', async () => {
      const { rows, gaps } = await measured('--hourly');
      isNear(average(rows, 'app/shop/app10', 'cpu_used_core_hours', 1), 0.25);
      isNear(average(rows, 'app/shop/app10', 'memory_used_gib_hours', 1), 0.5);
      isNear(average(rows, 'app/shop/app10', 'storage_used_gib_hours', 1), 2 ** 23 / gibibyte);
      isNear(average(rows, 'postgres/data/shop', 'backups_gib_hours', 30), sizeBytes / gibibyte);
      const unmeasured = rows.filter((row) => row['cpu_used_core_hours'] === '').map((row) => row['cluster']);
      assert.deepEqual(
        new Set(unmeasured.filter((key) => key?.startsWith('app/'))),
        new Set(['app/mail/app39']),
      );
      assert.match(gaps, /CPU and memory usage was not measured for all of app\/mail\/app39,/);

      // There are two rows if the hour has changed since the clusters were created.
      const hours = (await report('3h', '--hourly', '--namespace', 'mail')).rows;
      assert.equal(new Set(hours.map((row) => row['cluster'])).size, 10);
      for (const { from = '' } of hours) assert.match(from, /:00:00Z$/);
    });

    await t.test('usage is reported by namespace, with gaps when NATS and Redis are lost', async () => {
      const servers = ['nats-server', 'redis-server'].map((name) => stack.process(name));
      await Promise.all(servers.map((server) => server.stop()));
      for (const folder of [runFolder(dir).nats, `${runFolder(dir).redis}/dump.rdb`])
        await rm(folder, { recursive: true, force: true });
      await Promise.all(servers.map((server) => server.start()));
      isNear(average((await measured('--by', 'namespace')).rows, 'shop', 'cpu_used_core_hours', 20), 5);

      const { rows, gaps } = await report(since, '--by', 'namespace');
      isNear(average(rows, 'shop', 'cpu_asked_core_hours', 20), 0.2);
      isNear(average(rows, 'mail', 'cpu_asked_core_hours', 10), 0.1);
      assert.match(gaps, RegExp(`^Gap from ${since.slice(0, 19)}Z to .*: no samples`, 'm'));
    });
  });
}
