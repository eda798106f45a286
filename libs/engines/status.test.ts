import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { type KubeObject, labels, resourceTypes } from '../kube/object.ts';
import { blockedStateOf } from '../reconciler/blocked-status.ts';
import type { Plan } from '../reconciler/contract.ts';
import { type Decision, decisionSchema } from '../reconciler/decision.ts';
import { runReconcile } from '../reconciler/reconcile.ts';
import { everything } from '../reconciler/scope.ts';
import { backupDriver as etcdCopying } from './etcd/backup/index.ts';
import { mysqlError } from './mysql/errors.ts';
import { applied, reconciled } from './testing/reconciled.ts';
import { allSimulated, type Simulated, type SimulatedCluster, simulated } from './testing/simulated.ts';

/** While something is wrong, a condition names the cause. */

const conditionOf = ({ status }: Plan | NonNullable<Decision['plan']>, wanted: string) =>
  status?.conditions.find(({ type }) => type === wanted);

function warn({ node }: SimulatedCluster, about: KubeObject, reason: string, message: string): void {
  const metadata = { namespace: 'default', name: `${about.metadata.name}.${reason}` };
  const involvedObject = { uid: about.metadata.uid };
  node.kube.put(resourceTypes.event, {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    involvedObject,
    type: 'Warning',
    reason,
    message,
  });
}

/** The simulated kubelet would repair what the test has broken. */
function frozenReconcile(cluster: SimulatedCluster): Promise<Plan> {
  cluster.node.tick = () => undefined;
  return cluster.pass();
}

for (const name of allSimulated)
  describe(name, () => {
    test('a pod that stays in ContainerCreating is explained by its Events, and one that never gets ready is named', async () => {
      const cluster = simulated(name);
      await cluster.settle();
      const pod = cluster.pods().at(-1) ?? assert.fail();
      const since = new Date(cluster.nowMs()).toISOString();
      const containerIs = (state: object) => {
        const conditions = [
          { type: 'PodScheduled', status: 'True', lastTransitionTime: since },
          { type: 'Ready', status: 'False', lastTransitionTime: since },
        ];
        (cluster.pods().at(-1) ?? pod)['status'] = {
          phase: 'Pending',
          conditions,
          containerStatuses: [{ name: cluster.engine.name, state }],
        };
      };
      containerIs({ waiting: { reason: 'ContainerCreating' } });
      warn(cluster, pod, 'FailedAttachVolume', 'Multi-Attach error');
      assert.match(
        conditionOf(await frozenReconcile(cluster), 'Degraded')?.message ?? '',
        /^not ready, and no fault is known yet/,
      );
      cluster.skip(3_600_000);
      const { reason, message = '' } = conditionOf(await frozenReconcile(cluster), 'Degraded') ?? {};
      assert.equal(reason, 'PodNotStarting');
      assert.match(message, /FailedAttachVolume: Multi-Attach error.*kubectl -n default describe pod/);
      assert.ok(message.endsWith(`describe pod ${pod.metadata.name}.`), message);
      containerIs({ running: { startedAt: since } });
      assert.equal(conditionOf(await frozenReconcile(cluster), 'Degraded')?.reason, 'MemberNotReady');
    });

    test('one clean restart of a server is no fault, and a crash or a second exit is', async () => {
      const cluster = simulated(name);
      await cluster.settle();
      const since = new Date(cluster.nowMs() - 10_000).toISOString();
      for (const [exitCode, restartCount, reason] of [
        [0, 1, 'NoHindrance'],
        [0, 2, 'ContainerFailing'],
        [1, 1, 'ContainerFailing'],
      ]) {
        const container = {
          restartCount,
          state: { running: { startedAt: since } },
          lastState: { terminated: { exitCode } },
        };
        (cluster.pods().at(-1) ?? assert.fail())['status'] = {
          phase: 'Running',
          conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: since }],
          containerStatuses: [{ name: cluster.engine.name, ...container }],
        };
        assert.equal(conditionOf(await frozenReconcile(cluster), 'Degraded')?.reason, reason);
      }
    });

    test('a paused cluster is not available while its Service has no endpoint', async () => {
      const cluster = simulated(name);
      await cluster.settle();
      cluster.edit({ paused: true });
      assert.equal(conditionOf(await frozenReconcile(cluster), 'Available')?.status, 'True');
      for (const pod of cluster.pods()) {
        const status = pod['status'] as { conditions: object[]; containerStatuses: object[] };
        status.conditions = [{ type: 'Ready', status: 'False' }];
        status.containerStatuses.push({ name: 'sidecar', ready: false, state: { running: {} } });
      }
      const available = async () => {
        const { status, message } = conditionOf(await frozenReconcile(cluster), 'Available') ?? {};
        return `${status}: ${message}`;
      };
      const { kube } = cluster.node;
      const services = kube.kept(resourceTypes.service);
      if (services.some(({ metadata }) => metadata.name === 'example-primary')) {
        assert.match(await available(), /^True/, "the primary's Service does not wait for readiness");
        for (const { metadata } of cluster.pods()) delete metadata.labels?.[labels.role];
        assert.match(await available(), /^False/);
      } else assert.match(await available(), /^False: an unready sidecar keeps example-\d/);
    });

    test('a paused cluster is not available without its Service', async () => {
      const cluster = simulated(name);
      await cluster.settle();
      cluster.edit({ paused: true });
      const { kube } = cluster.node;
      for (const service of kube.kept(resourceTypes.service))
        if (service.metadata.name !== 'example') kube.remove(resourceTypes.service, service);
      const { status, message } = conditionOf(await frozenReconcile(cluster), 'Available') ?? {};
      assert.match(`${status}: ${message}`, /^False: Service example-(client|primary) is missing/);
    });

    test('a volume that does not grow is named, with its error', async () => {
      const cluster = simulated(name);
      await cluster.settle();
      const [claim = assert.fail()] = cluster.node.kube.kept(resourceTypes.claim);
      claim['spec'] = { ...(claim['spec'] as object), resources: { requests: { storage: '20Gi' } } };
      claim['status'] = { phase: 'Bound', capacity: { storage: '10Gi' } };
      warn(cluster, claim, 'VolumeResizeFailed', 'quota of disks exceeded');
      const plan = await frozenReconcile(cluster);
      assert.equal(conditionOf(plan, 'SpecApplied')?.status, 'False');
      assert.match(
        conditionOf(plan, 'Degraded')?.message ?? '',
        RegExp(`^PVC ${claim.metadata.name}: it has 10Gi of 20Gi: VolumeResizeFailed: quota`),
      );
    });
  });

test('a planned PostgreSQL switchover is not reported as PrimaryLost', async () => {
  const cluster = simulated('postgres');
  await cluster.settle();
  cluster.edit({ pod: { labels: { team: 'shop' } } });
  const reasons = new Set<string>();
  await cluster.until('all pods are new', ({ reason }) => reasons.add(reason) && reason === 'Healthy');
  assert.deepEqual([reasons.has('Switchover'), reasons.has('PrimaryLost')], [true, false]);
});

test('a MySQL primary that does not answer is available only if its Service selects it', async () => {
  const cluster = simulated('mysql');
  await cluster.settle();
  const primary = () => cluster.pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary');
  const process = cluster.node.running().find(({ name }) => name === primary()?.metadata.name);
  Object.assign(process ?? assert.fail(), { hiddenTicks: 100 });
  assert.equal(conditionOf(await frozenReconcile(cluster), 'Available')?.status, 'True');
  delete (primary() ?? assert.fail()).metadata.labels?.[labels.role];
  assert.equal(conditionOf(await frozenReconcile(cluster), 'Available')?.status, 'False');
});

test('NATS is not available with an expired certificate, although its members answer', async () => {
  const cluster = simulated('nats', { tls: {} });
  await cluster.settle();
  cluster.skip(400 * 24 * 3_600_000);
  assert.equal(conditionOf(await cluster.pass(), 'Available')?.reason, 'CertificateExpiring');
  assert.equal(conditionOf(await cluster.settle(), 'Available')?.status, 'True');
});

test('unknown fields of MySQL are named', async () => {
  const plan = await simulated('mysql', { tsl: {}, memebrs: 5, networkPolicy: {} }).settle();
  assert.match(conditionOf(plan, 'SpecUnderstood')?.message ?? '', /spec\.memebrs, spec\.tsl$/);
});

test("an engine's error comes with its remedy", async () => {
  const { engine, node } = simulated('mysql');
  const steps = {
    ...engine.steps,
    recordNotes: () => Promise.reject(mysqlError('MYSQL_DIVERGED', 'example-2')),
  };
  const decision = await runReconcile({
    engine: { ...engine, steps },
    kube: node.kube,
    key: { engine: 'mysql', namespace: 'default', name: 'example' },
    scope: everything,
    now: node.nowMs,
    signal: new AbortController().signal,
    id: 'pass',
    traceId: 'trace',
    worker: 'test',
    wokenBy: [],
    digestKey: 'a key',
  });
  assert.match(
    JSON.stringify(blockedStateOf(decisionSchema.parse(decision))),
    /"action":"save the data that you need/,
  );
});

test('a restore of an etcd that cannot raise its revision has a warning', () => {
  assert.match(etcdCopying.warning?.({ version: '3.4.23' }) ?? '', /resumed watches miss events/);
  assert.equal(etcdCopying.warning?.({}), undefined);
});

for (const name of ['postgres', 'mysql', 'redis', 'mongodb', 'cassandra'] as const)
  test(`${name}: the status names a password Secret that does not exist`, async () => {
    const named =
      name === 'mysql' ? { rootPasswordSecret: { name: 'typo' } } : { password: { secret: 'typo' } };
    const { status } = await simulated(name, named).until(
      'it waits',
      ({ reason }) => reason === 'PasswordMissing',
    );
    const degraded = status?.conditions.find(({ type }) => type === 'Degraded');
    assert.deepEqual([degraded?.status, degraded?.reason], ['True', 'PasswordMissing']);
    assert.match(degraded?.message ?? '', /kubectl -n default create secret generic typo/);
  });

const scaleOuts: [Simulated, from: object, to: object][] = [
  ['etcd', {}, { size: 7 }],
  ['redis', {}, { replicas: 4 }],
  ['nats', {}, { members: 5 }],
  ['zookeeper', { members: 1 }, { members: 3 }],
  ['kafka', { members: 1 }, { members: 3 }],
  ['kafka', { controllers: { members: 3 } }, { members: 7 }],
  ['kafka', { controllers: { members: 1 } }, { controllers: { members: 3 } }],
  ['cassandra', { members: 1 }, { members: 3 }],
  ...(['mysql', 'postgres', 'zookeeper', 'kafka', 'mongodb', 'cassandra', 'app'] as const).map(
    (name): [Simulated, object, object] => [name, {}, { members: 7 }],
  ),
];

for (const [name, from, to] of scaleOuts)
  test(`${name} stays Available from ${JSON.stringify(from)} to ${JSON.stringify(to)}`, async () => {
    const cluster = simulated(name, from);
    await cluster.settle();
    const before = cluster.pods().length;
    cluster.edit(to);
    await cluster.until('it has scaled out', (plan) => {
      assert.equal(conditionOf(plan, 'Available')?.status, 'True', plan.message);
      return plan.reason === 'Healthy' && cluster.pods().length > before;
    });
  });

for (const name of allSimulated)
  test(`${name}: a member whose pod is recreated is not reported as Scaling, and a lost one as Recovering`, async () => {
    const cluster = await reconciled(name, name === 'app' ? { storage: { size: '1Gi' } } : {});
    const before = cluster.decisions.length;
    await cluster.edit({ pod: { nodeSelector: { 'kubernetes.io/os': 'linux' } } });
    await cluster.rest();
    await cluster.lose(cluster.pods().at(-1)?.metadata.name);
    await cluster.until(({ steps }) => steps.some(({ step }) => step === 'createPod'));
    assert.match(cluster.condition('Recovering'), /^True/);
    await cluster.rest();
    const scaling = cluster.decisions
      .slice(before)
      .flatMap(({ plan }) => (plan && conditionOf(plan, 'Scaling')) ?? []);
    assert.deepEqual(
      scaling.filter(({ status }) => status === 'True'),
      [],
    );
  });

for (const name of allSimulated.filter((each) => each !== 'etcd'))
  test(`${name}: while Quorate acts in an outage, the phase is Failed, and Available names the members that are not ready`, async () => {
    const cluster = await reconciled(name, name === 'app' ? { storage: { size: '1Gi' } } : {});
    const before = cluster.decisions.length;
    await cluster.lose();
    await cluster.until(({ steps }) => steps.some(({ step }) => step === 'createPod'));
    await cluster.rest();
    const outages = cluster.decisions
      .slice(before)
      .flatMap(({ plan }) =>
        plan?.steps.some(({ step }) => step === 'createPod') &&
        conditionOf(plan, 'Available')?.status === 'False'
          ? plan
          : [],
      );
    assert.ok(outages.length > 0);
    assert.deepEqual([...new Set(outages.map(({ status }) => status?.['phase']))], ['Failed']);
    for (const plan of outages)
      for (const member of Object(plan.status).members.unready)
        assert.ok(
          conditionOf(plan, 'Available')?.message.includes(member),
          conditionOf(plan, 'Available')?.message,
        );
  });

// An App has no TLS, and NATS gets it only by a restart that the user asks for.
for (const name of allSimulated.filter((each) => each !== 'app' && each !== 'nats'))
  test(`${name}: turning on TLS is not reported as an edit of spec.config`, async () => {
    const cluster = await reconciled(name);
    const before = cluster.decisions.length;
    await cluster.edit({ tls: { clientGracePeriod: '1s' } });
    await cluster.until(() => cluster.condition('SpecApplied') === 'False PodsOlder');
    await cluster.until(() => cluster.condition('SpecApplied') === 'True AsAsked');
    const messages = cluster.decisions
      .slice(before)
      .flatMap(({ plan }) => (plan ? [plan.message, conditionOf(plan, 'SpecApplied')?.message] : []));
    assert.deepEqual(
      [...new Set(messages)].filter((message) => message?.includes('spec.config')),
      [],
    );
  });

test('a new App with backups is Creating until its first member is ready', async () => {
  const cluster = applied('app', {
    storage: { size: '1Gi' },
    save: ['save'],
    load: ['load'],
    backup: { to: { claim: { name: 'backups' } } },
  });
  await cluster.until(() => cluster.condition('Available') === 'True Serving');
  assert.deepEqual(
    [...new Set(cluster.decisions.map(({ plan }) => plan?.status?.['phase']))],
    ['Creating', 'Running'],
  );
});
