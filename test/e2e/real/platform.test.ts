import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, type TestContext, test } from 'node:test';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import { freshFolder } from '../../support/command.ts';
import { until } from '../../support/wait.ts';
import { agentImage } from '../bench/agent.ts';
import { helmOf } from '../bench/helm.ts';
import { inGate } from '../lifecycles/all.ts';
import { phases } from '../lifecycles/lifecycle.ts';
import { connectServer, postgresLifecycle } from '../lifecycles/postgres.ts';
import { redisPrimaryLifecycle } from '../lifecycles/redis-primary.ts';
import { runningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage, statusOf } from '../stage.ts';

/** The fields and conditions that platform teams use, on a real API server and kubelet. */

const seen = await openStage();
const { stage, watched } = seen;
const { namespace } = stage;

/** Returns a StorageClass with volumes that belong to root, and ignore `fsGroup`. */
async function hostPathClass(t: TestContext, name: string, volumes: number): Promise<string> {
  const storageClassName = `${namespace}-${name}`;
  const [node] = await stage.list('nodes');
  const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node?.metadata.name] }];
  for (let number = 1; number <= volumes; number++) {
    const volume = `${storageClassName}-${number}`;
    await stage.apply({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: volume },
      spec: {
        storageClassName,
        capacity: { storage: '1Gi' },
        accessModes: ['ReadWriteOnce'],
        hostPath: { path: `/tmp/${volume}`, type: 'DirectoryOrCreate' },
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      },
    });
    t.after(() => stage.kubectl('delete', 'pv', volume, '--wait=false'));
  }
  return storageClassName;
}

const redis = inGate(redisPrimaryLifecycle);
const inMember = (pod: string, ...command: string[]) => stage.kubectl('exec', pod, '--', ...command);

describe('platform', { concurrency: 3 }, () => {
  test("a volume that ignores fsGroup: the status says what to set, and root's files are migrated", async (t) => {
    const storage = { size: '1Gi', class: await hostPathClass(t, 'root', 2) };
    const cluster = runningCluster(seen, 'on-host', redis);
    t.after(cluster.remove);
    await cluster.apply({ ...redis.spec, storage });
    const advice = /ignores fsGroup.*chown -R 999.*spec.pod.securityContext.runAsUser/;
    await cluster.until('it says so', () =>
      advice.test(conditionOf(cluster.resource(), 'Degraded')?.message ?? ''),
    );
    await cluster.patch({ pod: { securityContext: { runAsUser: 0 } } });
    await cluster.settles(2);
    await cluster.servesAll();
    assert.equal(await inMember('on-host-1', 'sh', '-c', 'find /data ! -user 0 | wc -l'), '0\n');

    // That is how an earlier release leaves a cluster.
    await stage.kubectl('annotate', cluster.kind, 'on-host', 'quorate.io/non-root-');
    await cluster.patch({ pod: { securityContext: null } });
    await cluster.oneByOne('runs as its own user', ({ spec }) =>
      JSON.stringify(spec).includes('"runAsUser":999'),
    );
    await cluster.settles(2);
    assert.equal(await inMember('on-host-1', 'id', '-u'), '999\n');
    await cluster.finish();
  });

  test('sidecars, volumes, metadata, a NetworkPolicy, a node port and a new memory limit', async (t) => {
    const postgres = inGate(postgresLifecycle);
    const spec = {
      ...postgres.spec,
      members: 2,
      inheritedMetadata: { labels: { team: 'shop' } },
      networkPolicy: {
        clients: [{ namespaceSelector: { matchLabels: {} } }, { ipBlock: { cidr: '0.0.0.0/0' } }],
      },
      externalAccess: { type: 'NodePort' },
      pod: {
        resources: { limits: { memory: '512Mi' } },
        volumes: [{ name: 'scratch', emptyDir: {} }],
        volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }],
        initContainers: [helper('first', 'echo first >/scratch/first')],
        sidecars: [helper('agent', 'echo $WORD >/scratch/agent; trap exit TERM; sleep infinity & wait')],
      },
    };
    const services = () => 1 + (postgres.services?.(2, spec) ?? 2);
    const cluster = watchedCluster(seen, 'fitted', { ...postgres, spec, members: 2, services });
    t.after(cluster.remove);
    await phases['it is created'](cluster);
    assert.equal(await inMember('fitted-1', 'cat', '/scratch/first', '/scratch/agent'), 'first\nagent\n');
    const labelled = await stage.list(
      'pods,pvc,services,pdb,secrets,networkpolicies',
      'team=shop,app.kubernetes.io/name=postgres',
    );
    assert.equal(new Set(labelled.map(({ kind }) => kind)).size, 6);

    const scale = await stage.kubectl(
      'get',
      cluster.kind,
      'fitted',
      '--subresource=scale',
      '-o',
      'jsonpath={.status.selector}',
    );
    assert.equal((await stage.list('pods', scale)).length, 2);

    const service = (await stage.get('service', 'fitted-external')) ?? assert.fail('there is no Service');
    const [{ nodePort }] = (service['spec'] as { ports: [{ nodePort: number }] }).ports;
    const { hostIP } = cluster.pod('fitted-1')['status'] as { hostIP: string };
    const outside = connectServer(`${hostIP}:${nodePort}`, { timeoutMs: 10_000 });
    await outside.put('from', 'outside').finally(() => outside.close());

    const { uri = '' } = entriesOf(await stage.get('secret', 'fitted-app'));
    const buffers = () => inMember('fitted-1', 'psql', uri, '-Atc', 'SHOW shared_buffers').catch(() => '');
    assert.equal(await buffers(), '128MB\n');
    await cluster.patch({ pod: { resources: { limits: { memory: '1Gi' } } } });
    await cluster.until('the new limit reaches the primary', async () => (await buffers()) === '256MB\n');
    await cluster.settles(2);
  });

  // Helm 4 waits with the library of kstatus, as Flux does.
  test('kstatus waits for the members, and does not take a blocked cluster for done', async (t) => {
    const helm = helmOf(stage.bench);
    if (!(await helm('version', '--short')).startsWith('v4')) return t.skip('it needs Helm 4');
    const chart = freshFolder(t);
    mkdirSync(join(chart, 'templates'));
    writeFileSync(join(chart, 'Chart.yaml'), '{apiVersion: v2, name: judged, version: 1.0.0}');
    const deploy = (spec: object, timeout: string) => {
      const resource = { apiVersion: 'quorate.io/v1alpha1', kind: 'Redis', metadata: { name: 'judged' } };
      writeFileSync(
        join(chart, 'templates/redis.yaml'),
        JSON.stringify({ ...resource, spec: { ...redis.spec, ...spec } }),
      );
      return helm(
        'upgrade',
        '--install',
        'judged',
        chart,
        '--namespace',
        namespace,
        '--wait=watcher',
        '--timeout',
        timeout,
      );
    };
    // A replica counts once it has synced, which may be before the kubelet's next probe.
    const readyMembers = async () => statusOf(await stage.get('redis', 'judged')).readyMembers;
    await deploy({}, '4m');
    assert.equal(await readyMembers(), 2);
    await deploy({ replicas: 2 }, '4m');
    assert.equal(await readyMembers(), 3);

    const exposed = { replicas: 2, externalAccess: { type: 'NodePort' } };
    await assert.rejects(deploy(exposed, '1s'), /InProgress|Failed/);
    await until('it is blocked', () => conditionOf(watched.resource('judged'), 'Blocked')?.status === 'True');
    await assert.rejects(deploy(exposed, '10s'), /Failed/);
  });
});

function helper(name: string, script: string): object {
  return {
    name,
    image: agentImage,
    command: ['sh', '-c', script],
    env: [{ name: 'WORD', value: name }],
    volumeMounts: [{ name: 'scratch', mountPath: '/scratch' }],
  };
}
