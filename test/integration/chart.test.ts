import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { before, describe, test } from 'node:test';
import { parse } from 'yaml';
import { engines } from '../../libs/engines/index.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { modelFields } from '../../libs/kube/models.ts';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { settings } from '../../libs/service/config.ts';
import { allocatorSettings, compiledSettings, nodeOptionsOf } from '../../libs/service/runtime.ts';
import { consoleSettings } from '../../services/console/settings.ts';
import { watcherSettings } from '../../services/watcher/settings.ts';
import { workerSettings } from '../../services/worker/settings.ts';
import {
  autoscaled,
  type Container,
  chart,
  existingServers,
  helm,
  keda,
  render,
  replicated,
  scraped,
  type Workload,
  withoutLogins,
  workloadsOf,
} from '../support/chart.ts';

/** Typical installations. */
const cases: [what: string, rendering: Parameters<typeof render>][] = [
  ['the defaults', [{}]],
  ['existing servers', [existingServers]],
  ['an existing NATS', [{ nats: existingServers.nats }]],
  [
    'an existing Redis, and no claim',
    [{ redis: existingServers.redis, nats: { persistence: { enabled: false } } }],
  ],
  ['existing servers with KEDA', [{ ...existingServers, ...autoscaled }, '1.35.0', keda]],
  ['bundled servers with KEDA on 1.30', [autoscaled, '1.30.0', keda]],
  ['a HorizontalPodAutoscaler', [autoscaled]],
  [
    'a ServiceMonitor',
    [{ ...scraped, serviceMonitor: { enabled: true, labels: { release: 'prometheus' } } }],
  ],
  ['traces', [{ tracing: { endpoint: 'http://collector:4318', share: 0.1, existingSecret: 'headers' } }]],
  ['two namespaces', [{ namespaces: ['databases', 'more'], clusterWide: 'annotated' }]],
  ['several Kubernetes clusters', [{ kubes: { enabled: true }, namespaces: ['databases'] }]],
  ['no usage', [{ usage: { everyMinutes: 0 } }]],
  ['the console', [{ console: { enabled: true, fromNamespaces: ['ingress'] }, kubes: { enabled: true } }]],
  ['no logins', [{ ...withoutLogins, console: { enabled: true } }]],
  ['OpenShift', [{ runAsUser: null }]],
  ['nothing but the services', [{ ...existingServers, ...noExtras() }]],
];
// All of that in the other size as well.
for (const [what, [values, ...rest]] of [...cases])
  if (!('size' in values)) cases.push([`${what}, replicated`, [{ ...values, ...replicated }, ...rest]]);

/** The containers that run the bundled servers; all others run services. */
const isServer = ({ name }: Container) => ['nats', 'redis'].includes(name);

function noExtras() {
  const off = { enabled: false };
  return { crds: { install: false }, podDisruptionBudgets: off, networkPolicies: off };
}

describe('the chart', () => {
  const rendered = new Map<string, KubeObject[]>();
  const of = (what: string): KubeObject[] => rendered.get(what) ?? assert.fail(`no case ${what}`);
  before(async () => {
    for (const [what, rendering] of cases) rendered.set(what, await render(...rendering));
  });

  /** Checks each object of each case, and names the one that fails. */
  function everywhere(title: string, check: (object: KubeObject, among: KubeObject[]) => void) {
    test(title, () => {
      for (const [what, objects] of rendered) {
        for (const object of objects) {
          try {
            check(object, objects);
          } catch (error) {
            const { kind, metadata } = object;
            throw new Error(`${what}: ${kind} ${metadata.name}: ${(error as Error).message}`, {
              cause: error,
            });
          }
        }
      }
    });
  }
  const eachWorkload = (title: string, check: (workload: Workload, among: KubeObject[]) => void) =>
    everywhere(title, (object, among) => {
      for (const workload of workloadsOf([object])) check(workload, among);
    });
  const eachContainer = (title: string, check: (container: Container, workload: Workload) => void) =>
    eachWorkload(title, (workload) => {
      for (const container of workload.spec.template.spec.containers) check(container, workload);
    });

  test('passes the linter', async () => {
    await helm(['lint', '--strict', chart]);
  });

  test('has the version of the project', () => {
    const { version, appVersion } = parse(readFileSync(`${chart}/Chart.yaml`, 'utf8'));
    const project = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string };
    assert.deepEqual([version, appVersion], [project.version, project.version]);
  });

  everywhere('has only fields that the newest Kubernetes knows', (object) => {
    const version = object.apiVersion.split('/').at(-1) ?? '';
    const model = `${version.charAt(0).toUpperCase()}${version.slice(1)}${object.kind}`;
    // Only a real API server can validate third-party kinds.
    if (modelFields(model)) assert.deepEqual(unknownFields(object, model), []);
  });

  everywhere('has every object in a namespace, and never without one that it needs', ({ kind, metadata }) => {
    const isOfCluster = /^(Cluster|CustomResource|ValidatingAdmission)/.test(kind);
    assert.equal(metadata.namespace === undefined, isOfCluster);
  });

  eachWorkload('keeps to the restricted pod security standard', ({ spec }) => {
    const { securityContext, containers } = spec.template.spec;
    const { runAsNonRoot, seccompProfile } = securityContext as Record<string, unknown>;
    assert.deepEqual([runAsNonRoot, seccompProfile], [true, { type: 'RuntimeDefault' }]);
    for (const container of containers) {
      assert.deepEqual(container.securityContext, {
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'] },
      });
    }
    assert.doesNotMatch(JSON.stringify(spec), /hostPath|hostNetwork|hostPID|hostPort|privileged/);
  });

  eachWorkload('lets only NATS own its volume as root, within the baseline standard', (workload) => {
    for (const { securityContext } of workload.spec.template.spec.initContainers ?? []) {
      assert.ok(workload.spec.template.spec.containers.some(({ name }) => name === 'nats'));
      assert.deepEqual(securityContext, {
        runAsNonRoot: false,
        runAsUser: 0,
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ['ALL'], add: ['CHOWN'] },
      });
    }
  });

  eachContainer('has probes, requests and limits for every container', (container) => {
    assert.ok(container.livenessProbe && container.readinessProbe);
    for (const part of [container.resources?.requests, container.resources?.limits]) {
      assert.deepEqual(Object.keys(part ?? {}).sort(), ['cpu', 'memory']);
    }
  });

  eachWorkload('gives every volume one place and every place a volume', ({ spec }) => {
    const volumes = (spec.template.spec.volumes ?? []).map(({ name }) => name);
    const mounted = spec.template.spec.containers.flatMap(({ volumeMounts = [] }) =>
      volumeMounts.map(({ name }) => name),
    );
    assert.deepEqual(mounted.sort(), volumes.sort());
  });

  eachWorkload(
    'gives a token to the services, each with an account of its own, and to no other pod',
    (workload, among) => {
      const { serviceAccountName, automountServiceAccountToken } = workload.spec.template.spec;
      const isService = !workload.spec.template.spec.containers.every(isServer);
      const account = workload.metadata.name.replace(/-operator$/, '-worker');
      assert.equal(automountServiceAccountToken, isService);
      assert.equal(serviceAccountName, isService ? account : undefined);
      const accounts = among
        .filter(({ kind }) => kind === 'ServiceAccount')
        .map(({ metadata }) => metadata.name);
      if (isService) assert.ok(accounts.includes(account));
    },
  );

  everywhere(
    'grants no wildcards, nothing on roles, and on Secrets only what passwords need',
    ({ kind, metadata, ...object }, among) => {
      if (!/Role$/.test(kind)) return;
      for (const rule of object['rules'] as Record<string, string[]>[]) {
        if (kind === 'Role' && metadata.name.endsWith('-kubes') && rule['resources']?.join() === 'secrets') {
          assert.deepEqual([metadata.namespace, rule['verbs']], ['quorate', ['list', 'watch']]);
          continue;
        }
        if (kind === 'Role' && metadata.name.endsWith('-logins')) {
          const own = among.filter((each) => each.kind === 'Secret').map((each) => each.metadata.name);
          assert.deepEqual(rule['resourceNames'], own);
          for (const name of own) assert.match(name, /^quorate-(nats|redis)-login$/);
          assert.deepEqual([rule['resources'], rule['verbs']], [['secrets'], ['get', 'patch']]);
          continue;
        }
        if (metadata.name.endsWith('-worker') && rule['resources']?.join() === 'secrets') {
          assert.deepEqual(rule['verbs'], ['create', 'get', 'patch'], 'none is listed, watched or deleted');
          continue;
        }
        assert.doesNotMatch(JSON.stringify(rule), /\*|secrets|roles|impersonate|escalate|bind"|exec"/);
        assert.ok(rule['verbs']?.length);
      }
    },
  );

  test('binds all its own roles and no others, and leaves those of users to aggregation', () => {
    for (const [what, objects] of rendered) {
      const isAggregated = (labels = {}) =>
        Object.keys(labels).some((label) => label.includes('/aggregate-to-'));
      const roles = objects.filter(
        ({ kind, metadata }) => /Role$/.test(kind) && !isAggregated(metadata.labels),
      );
      const bound = objects.flatMap((object) => {
        const { kind, name } = (object['roleRef'] ?? {}) as { kind?: string; name?: string };
        return kind === undefined ? [] : [`${object.metadata.namespace}/${kind}/${name}`];
      });
      assert.deepEqual(
        bound.sort(),
        roles.map(({ kind, metadata }) => `${metadata.namespace}/${kind}/${metadata.name}`).sort(),
        what,
      );
    }
  });

  everywhere('binds only service accounts that a pod uses', ({ subjects = [] }, among) => {
    const used = workloadsOf(among).map(({ spec }) => spec.template.spec.serviceAccountName);
    for (const { name } of subjects as { name: string }[]) assert.ok(used.includes(name), name);
  });

  test('lets the watcher and the worker read all that the engines own', () => {
    for (const [service, verbs] of [
      ['watcher', ['list', 'watch']],
      ['worker', ['get', 'list']],
    ] as const) {
      for (const what of ['the defaults', 'two namespaces']) {
        for (const type of engines.flatMap(({ resource, owned }) => [resourceTypeOf(resource), ...owned])) {
          const granted = rulesOf(of(what), service).flatMap((rule) =>
            rule.apiGroups.includes(type.group) && rule.resources.includes(type.plural) ? rule.verbs : [],
          );
          for (const verb of verbs)
            assert.ok(granted.includes(verb), `${service} may not ${verb} ${type.plural}`);
        }
      }
    }
  });

  eachContainer('sets only what the service reads, to what it takes', (container, { spec }) => {
    if (isServer(container)) return;
    const schemas = {
      watcher: watcherSettings,
      worker: workerSettings,
      observer: settings,
      operator: workerSettings,
      console: consoleSettings,
    };
    const schema = schemas[container.name as keyof typeof schemas];
    const ofNode = { ...compiledSettings, ...allocatorSettings };
    const { env: all = [] } = container;
    assert.partialDeepStrictEqual(Object.fromEntries(all.map(({ name, value }) => [name, value])), ofNode);
    const environment = all.filter(({ name }) => name !== 'LOG_LEVEL' && !(name in ofNode));
    const mounts = (container.volumeMounts ?? []).map(({ mountPath }) => mountPath);
    const given = environment.map(({ name, value = 'from a Secret' }): [string, string] => {
      assert.ok(name in schema.shape, `${name} is no setting`);
      // Kubernetes fills it in.
      if (name === 'QUORATE_POD_IP') return [name, '10.0.0.1'];
      if (!value.startsWith('/')) return [name, value];
      assert.ok(
        mounts.some((mount) => value.startsWith(`${mount}/`)),
        `${value} is not mounted`,
      );
      // Any readable file will do.
      return [name, import.meta.filename];
    });
    schema.parse(Object.fromEntries(given));
    const main = `/app/services/${container.name}/main.ts`;
    assert.deepEqual(container.command, ['node', ...nodeOptionsOf(container.name), main]);
    // So that the watcher does not mistake Quorate's own pods for members.
    assert.notEqual(spec.template.metadata.labels[labels.managedBy], labels.managedByValue);
  });

  everywhere('selects only pods that exist', (object, among) => {
    const spec = (object['spec'] ?? {}) as { selector?: Selector; podSelector?: Selector };
    const isMonitor = object.kind === 'ServiceMonitor' || object.kind === 'CustomResourceDefinition';
    const selector = isMonitor ? undefined : (spec.podSelector ?? spec.selector);
    if (selector === undefined) return;
    const wanted = Object.entries(selector.matchLabels ?? selector);
    const pods = workloadsOf(among).map(({ spec }) => spec.template.metadata.labels);
    assert.ok(
      pods.some((pod) => wanted.every(([label, value]) => pod[label] === value)),
      JSON.stringify(wanted),
    );
  });
});

type Selector = Record<string, string> & { matchLabels?: Record<string, string> };

function rulesOf(objects: KubeObject[], service: string) {
  return objects
    .filter(({ kind, metadata }) => /Role$/.test(kind) && metadata.name === `quorate-quorate-${service}`)
    .flatMap((role) => role['rules'] as { apiGroups: string[]; resources: string[]; verbs: string[] }[]);
}

/** The paths of fields that the model does not have. */
function unknownFields(value: unknown, type: string, path = ''): string[] {
  const list = /^Array<(.*)>$/.exec(type)?.[1];
  if (list !== undefined)
    return (value as unknown[]).flatMap((item) => unknownFields(item, list, `${path}[]`));
  const fields = modelFields(type);
  // Maps, text and numbers have no fields of their own.
  if (fields === undefined) return [];
  return Object.entries(value as object).flatMap(([name, child]) => {
    const field = fields.find((each) => each.name === name);
    return field === undefined ? [`${path}.${name}`] : unknownFields(child, field.type, `${path}.${name}`);
  });
}
