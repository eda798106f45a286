import assert from 'node:assert/strict';
import { after, describe, test } from 'node:test';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import { helmOf, releaseName } from '../bench/helm.ts';
import { createCluster } from '../cluster.ts';
import { fromLaptop } from '../command-line.ts';
import { openStage } from '../stage.ts';

const seen = await openStage();
const { stage } = seen;
const { operatorNamespace: namespace } = realBenchOf(stage);

describe('Quorate as the chart installs it', () => {
  const helm = helmOf(stage.bench);
  const here = ['--namespace', namespace, '--wait', '--timeout', '3m'];
  after(() => helm('rollback', releaseName, '1', ...here));

  /** The CLI for users who only have kubectl. */
  const quorate = (...args: string[]) =>
    stage.kubectl('exec', '--namespace', namespace, 'deployment/quorate-worker', '--', 'quorate', ...args);
  const key = `etcd/${stage.namespace}/told`;
  const whyItIsThere = () => quorate('why', 'pod/told-1', '--namespace', stage.namespace);

  test('has the CLI in its pods, with the permissions it needs', async (t) => {
    await createCluster(seen, t, 'told', { size: 1 });
    assert.match(await quorate('status'), new RegExp(key));
    assert.match(await quorate('events', key), /✔ creates pod/);
    assert.match(await whyItIsThere(), /creates pod/);
    assert.match(await quorate('replay', key), /equal/);
    assert.match(await quorate('plan', '--delete', key), /Data: +is lost, because the members have no PVCs/);
  });

  test('passes on the error of a plan that has run in its pod', async () => {
    const input = JSON.stringify({
      apiVersion: 'etcd.database.coreos.com/v1beta2',
      kind: 'EtcdCluster',
      metadata: { namespace: stage.namespace, name: 'invalid' },
      spec: { size: 'three' },
    });
    await assert.rejects(fromLaptop({ ...stage, input }, 'plan', '-f', '-'), /as invalid: spec\.size/);
  });

  test('keeps the history when the NATS pod is lost', async () => {
    await stage.kubectl('delete', 'pod', 'quorate-nats-0', '--namespace', namespace);
    await stage.kubectl('rollout', 'status', 'statefulset/quorate-nats', '--namespace', namespace);
    // The Service gets its endpoint a moment later.
    await until('the history is told', async () => /creates pod/.test(await whyItIsThere().catch(() => '')));
  });

  test('removes the NATS PVC and recreates it through an upgrade', async () => {
    for (const enabled of [false, true]) {
      const set = ['--set', `nats.persistence.enabled=${enabled}`];
      await helm('upgrade', releaseName, 'deploy/helm/quorate', '--reuse-values', ...here, ...set);
      const claims = () => stage.kubectl('get', 'pvc', '--namespace', namespace, '--output', 'name');
      await until(`there is ${enabled ? 'one' : 'none'}`, async () => ((await claims()) !== '') === enabled);
    }
  });
});
