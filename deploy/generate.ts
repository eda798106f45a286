import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { stringify } from 'yaml';
import { engines } from '../libs/engines/index.ts';
import { engineNames, exampleCluster } from '../libs/engines/names.ts';
import { crdOf } from '../libs/kube/crd.ts';
import type { KubeObject } from '../libs/kube/object.ts';
import { definitionsOf } from '../libs/reconciler/definitions.ts';
import { ensurePrograms } from '../services/cli/toolchain/ensure.ts';
import { replicatedDefaults, valuesMarkdown, valuesSchema, valuesYaml } from './chart/documents.ts';
import { rightsTemplates } from './chart/rbac.ts';
import { cliMarkdown } from './docs/cli.ts';
import { conditionsReference } from './docs/conditions.ts';
import { crdsMarkdown } from './docs/crds.ts';
import { errorsReference } from './docs/errors.ts';
import { eventsReference } from './docs/events.ts';
import { labelsReference } from './docs/labels.ts';
import { metricsMarkdown } from './docs/metrics.ts';
import { operationsMarkdown } from './docs/operations.ts';
import { settingsMarkdown } from './docs/settings.ts';
import { readSources } from './docs/sources.ts';
import { versionsMarkdown } from './docs/versions.ts';
import { rulesFile } from './monitoring/alerts.ts';
import { dashboards } from './monitoring/dashboards.ts';
import { decisionJsonSchema, decisionMarkdown } from './records/documents.ts';

/**
 * `npm run generate` writes what follows from the code: the CRDs, the chart's values, the manifests and docs/reference.
 * With `--check` it writes nothing. It fails if a file is stale, or if a reason, step, label or error code is undocumented.
 * `--without-helm` leaves out the manifests that Helm renders.
 */
const repository = dirname(import.meta.dirname);
const chart = 'deploy/helm/quorate';
const check = process.argv.includes('--check');
const stale: string[] = [];

function generate(path: string, text: string): void {
  const absolute = join(repository, path);
  if (check) {
    if (readOrEmpty(absolute) !== text) stale.push(path);
    return;
  }
  mkdirSync(dirname(absolute), { recursive: true });
  writeFileSync(absolute, text);
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

const yamlOf = (object: object) => stringify(object, { lineWidth: 110 });
const madeFromSchemas = `# Generated from the engine's schemas by "npm run generate".\n`;

const definitions = definitionsOf(engines);

for (const resource of definitions) {
  const crd = crdOf(resource);
  const name = `${resource.plural}.${resource.group}`;
  generate(`deploy/crds/${name}.yaml`, `${madeFromSchemas}${yamlOf(crd)}`);
  generate(
    `${chart}/templates/crds/${name}.yaml`,
    `${madeFromSchemas}{{- if .Values.crds.install }}\n${yamlOf(kept(crd))}{{- end }}\n`,
  );
}

/** Deleting a CRD deletes every cluster of its kind, so Helm must keep it. */
function kept(crd: KubeObject): KubeObject {
  const { name, ...metadata } = crd.metadata;
  return {
    ...crd,
    metadata: { name, annotations: { 'helm.sh/resource-policy': 'keep' }, ...metadata },
  };
}

const firstCluster = [
  `{{- define "quorate.firstEngine" }}${engineNames[0]}{{ end }}\n`,
  `{{- define "quorate.firstCluster" -}}\n${yamlOf(exampleCluster.first)}{{- end }}\n`,
];
generate(`${chart}/templates/_engines.tpl`, [rightsTemplates(engines), ...firstCluster].join('\n'));
generate(`${chart}/templates/_defaults.tpl`, replicatedDefaults());
generate(`${chart}/values.yaml`, valuesYaml());
generate(`${chart}/values.schema.json`, valuesSchema());
generate(
  `${chart}/monitoring/rules.yaml`,
  `# Generated from deploy/monitoring/alerts.ts by "npm run generate".\n${stringify(rulesFile, { lineWidth: 0 })}`,
);
for (const [name, dashboard] of Object.entries(dashboards))
  generate(`${chart}/monitoring/quorate-${name}.json`, `${JSON.stringify(dashboard, null, 2)}\n`);
generate('docs/reference/chart-values.md', valuesMarkdown());
generate('docs/reference/decision-record.md', decisionMarkdown());
generate('deploy/schemas/decision.schema.json', decisionJsonSchema());
generate('docs/reference/versions.md', versionsMarkdown());
generate('docs/reference/settings.md', settingsMarkdown());
generate('docs/reference/crds.md', crdsMarkdown(definitions));
generate('docs/reference/cli.md', cliMarkdown());
generate('docs/reference/metrics.md', metricsMarkdown());
if (!process.argv.includes('--without-helm')) generate('deploy/manifests/quorate.yaml', await manifests());
generate('deploy/manifests/optional/argocd-cm.yaml', argoHealthChecks());

generate('docs/reference/operations.md', operationsMarkdown());

const sources = readSources();
const references = {
  conditions: conditionsReference(sources),
  events: eventsReference(engines),
  errors: errorsReference(sources),
  'labels-and-annotations': labelsReference(sources),
};
for (const [name, { text }] of Object.entries(references)) generate(`docs/reference/${name}.md`, text);

/** The chart with its defaults, for `kubectl apply`. */
async function render(): Promise<string> {
  const { helm = '' } = await ensurePrograms(['helm'], console.error);
  const release = ['quorate', join(repository, chart), '--namespace', 'quorate'];
  const rendered = execFileSync(helm, ['template', ...release], {
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  // Helm 4 leaves blank lines at the end of a document, and Helm 3 does not.
  return rendered.replaceAll(/\n+(?=---\n|$)/g, '\n');
}

function argoHealthChecks(): string {
  const script = readFileSync(join(repository, 'deploy/argocd/health.lua'), 'utf8');
  const checks = definitions.map(({ group, kind }) => [
    `resource.customizations.health.${group}_${kind}`,
    script,
  ]);
  return `# A patch for the ConfigMap argocd-cm. Generated from health.lua by "npm run generate".\n${stringify({ data: Object.fromEntries(checks) }, { lineWidth: 0 })}`;
}

async function manifests(): Promise<string> {
  const name = 'quorate';
  const namespace = {
    apiVersion: 'v1',
    kind: 'Namespace',
    // Only the container that chowns the NATS volume is not `restricted`.
    metadata: { name, labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } },
  };
  const rendered = await render();
  return [
    '# Quorate with its CRDs, and NATS and Redis of its own: kubectl apply -f quorate.yaml',
    `# Rendered from ${relative(join(repository, 'deploy'), join(repository, chart))} by "npm run generate".`,
    '---',
    `${yamlOf(namespace)}${rendered}`,
  ].join('\n');
}

const problems = Object.values(references).flatMap((reference) => reference.problems);
if (stale.length > 0)
  problems.push(`stale: ${stale.join(', ')}. Run "npm run generate" and commit the result.`);
for (const problem of problems) console.error(problem);
if (check && problems.length > 0) process.exit(1);
