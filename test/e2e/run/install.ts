import { checkoutOf } from '../../compat/releases.ts';
import { testNamespaceLabels } from '../bench/bench.ts';
import { type Helm, releaseName } from '../bench/helm.ts';
import type { Kubectl } from '../bench/kubectl.ts';
import { clusterKinds } from '../kinds.ts';
import type { Options } from './options.ts';

/** Where the tests install Quorate. */
export const operatorNamespace = 'quorate-e2e';

/**
 * What helm needs to install Quorate. Unless the chart's defaults are asked for, each service has pods and an account of its own,
 * so that its log and its RBAC permissions can be judged.
 */
export function chartArguments({ image, hasChartDefaults, fromRelease, helmArguments }: Options): string[] {
  const here = ['--namespace', operatorNamespace, '--wait', '--timeout', '3m'];
  if (fromRelease !== undefined)
    return [
      `${checkoutOf(fromRelease)}/deploy/helm/quorate`,
      ...here,
      '--set-string',
      `image.tag=${fromRelease}`,
    ];
  const colon = image.lastIndexOf(':');
  const values = [
    `image.repository=${image.slice(0, colon)}`,
    `image.tag=${image.slice(colon + 1)}`,
    'size=replicated',
    // It would stand in for the services that these tests stop. real/nodes.test.ts has it.
    'standby.enabled=false',
  ];
  return [
    'deploy/helm/quorate',
    ...here,
    ...(hasChartDefaults ? [] : values.flatMap((value) => ['--set', value])),
    ...helmArguments,
  ];
}

/**
 * Installs Quorate for all namespaces. Throws where clusters are there already: it would take over what another
 * Quorate looks after.
 */
export async function install(kubectl: Kubectl, helm: Helm, chart: string[]): Promise<void> {
  const kinds = await presentKinds(kubectl);
  const present = kinds.length === 0 ? [] : await kubectl.list(kinds.join(), '--all-namespaces');
  if (present.length > 0) {
    const names = present.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`).join(', ');
    throw new Error(`this Kubernetes has clusters, which the tests would take over: ${names}`);
  }
  await kubectl.feed('create', {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: operatorNamespace, labels: testNamespaceLabels() },
  });
  // The CRDs stay when a release goes, and may be there from an earlier one.
  await helm('install', releaseName, '--take-ownership', ...chart);
}

/** Of the kinds of clusters, those that this Kubernetes knows. */
export async function presentKinds(kubectl: Kubectl): Promise<string[]> {
  const present = await kubectl.run('get', 'crds', '-o', 'name');
  return clusterKinds.filter((kind) => present.includes(`/${kind}\n`));
}

/** Takes away whatever tests and `install` have made; the CRDs, with all clusters, but for those of `kept`. */
export async function cleanUp(kubectl: Kubectl, helm: Helm | undefined, kept: string[]): Promise<void> {
  // Clusters first, as the ones they would miss are their operator's.
  const made = (await presentKinds(kubectl)).filter((kind) => !kept.includes(kind));
  if (made.length > 0) await kubectl.run('delete', 'crds', ...made, '--timeout=60s');
  await helm?.('uninstall', releaseName, '--namespace', operatorNamespace, '--ignore-not-found', '--wait');
  const ours = Object.entries(testNamespaceLabels()).map((label) => label.join('='));
  await kubectl.run('delete', 'namespaces', '-l', ours.join(','), '--timeout=120s');
}
