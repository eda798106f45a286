import { existsSync } from 'node:fs';
import { engineOf } from '../../../libs/engines/index.ts';
import type { Bench } from '../../e2e/bench/bench.ts';
import { createHelm, releaseName } from '../../e2e/bench/helm.ts';
import { createKubectl } from '../../e2e/bench/kubectl.ts';
import { startSandbox } from '../../e2e/bench/sandbox.ts';
import { chartArguments, install, operatorNamespace } from '../../e2e/run/install.ts';
import { readOptions } from '../../e2e/run/options.ts';
import { untilServed } from '../../e2e/stage.ts';
import { variableOf } from '../../kubernetes/nodes.ts';
import {
  inNamespace,
  privateImage,
  pushQuorate,
  readPullSecret,
  repository,
} from '../../kubernetes/registry.ts';
import { installForTests, installFromDebian } from '../../support/install.ts';
import { applicationPods } from './application-pods.ts';
import { natsClusterValues, startNatsCluster } from './nats-cluster.ts';

/** A Kubernetes with Quorate on it. */
export interface Site {
  bench: Bench;
  /** The DNS server of the four nodes. Elsewhere, clients get hosts files. */
  dns?: string;
  stop(): Promise<void>;
}

export async function openSandbox(engines: string[]): Promise<Site> {
  // Sidecars and the App run the image of Redis.
  const names = new Set([...engines.filter((name) => name !== 'app'), 'redis']);
  const servers = [...names].flatMap((name) => engineOf(name)?.example?.servers ?? []);
  Object.assign(process.env, await installForTests([]));
  const sandbox = await startSandbox(servers);
  await untilServed({
    kubectl: createKubectl(process.env['KUBECTL'] ?? 'kubectl', sandbox.bench.kubeconfig),
  });
  return sandbox;
}

/** Quorate's own namespace admits only restricted pods. */
const nodeAgent = ['nodeAgent.enabled=true', 'nodeAgent.namespace=kube-system'];

/** The four nodes, which must be up. It never uses KUBECONFIG, which may name a Kubernetes that matters. */
export async function openNodes(chartValues: string[] = [], hasNatsCluster = false): Promise<Site> {
  const kubeconfig = await variableOf('KUBECONFIG');
  if (!existsSync(kubeconfig)) throw new Error('the four nodes are not up: leave out --running');
  process.env['PATH'] = await variableOf('PATH');
  await installFromDebian('bwrap', 'bubblewrap');
  const [kubectl, helm] = [createKubectl('kubectl', kubeconfig), createHelm('helm', kubeconfig)];
  const pullSecret = await readPullSecret();
  const fromRegistry = [
    `image.repository=${repository}`,
    `image.pullSecrets[0].name=${pullSecret.metadata.name}`,
  ];
  const natsUrl = hasNatsCluster ? await startNatsCluster(kubectl) : undefined;
  const options = readOptions(
    [
      '--chart-defaults',
      ...[...fromRegistry, ...nodeAgent, ...(natsUrl ? natsClusterValues : []), ...chartValues].flatMap(
        (value) => ['--set', value],
      ),
    ],
    {},
  );
  if (!(await helm('list', '--short', '--namespace', operatorNamespace)).includes(releaseName)) {
    await pushQuorate();
    await kubectl.feed('apply', inNamespace(pullSecret, 'kube-system'));
    await install(kubectl, helm, chartArguments(options), true, pullSecret);
  }
  await kubectl.feed('apply', applicationPods);
  return {
    bench: {
      kubernetes: 'real',
      kubeconfig,
      operatorNamespace,
      image: privateImage,
      pullSecret,
      nextImage: undefined,
      natsUrl,
    },
    dns: await variableOf('CONTROL_IP'),
    stop: async () => undefined,
  };
}
