import { z } from 'zod';
import { group, image, resources, text, url } from './fields.ts';
import { nats, redis } from './server-values.ts';

/**
 * The values of the Helm chart: their types, defaults and descriptions. `values.yaml`, `values.schema.json` and
 * `docs/reference/chart-values.md` are written from here by "npm run generate".
 */

const autoscaling = group('More workers while tasks wait for one; needs the size `replicated`.', {
  enabled: z.boolean().default(false).describe('Whether the number of workers follows the load.'),
  kind: z
    .enum(['auto', 'keda', 'hpa'])
    .default('auto')
    .describe(
      '`keda` scales by the tasks that wait in Redis, `hpa` by CPU, `auto` with KEDA where the cluster has it.',
    ),
  minReplicas: z.int().min(1).default(2).describe('The fewest workers.'),
  maxReplicas: z.int().min(1).default(10).describe('The most workers.'),
  waitingTasksPerWorker: z
    .int()
    .min(1)
    .default(20)
    .describe('KEDA adds workers until no more tasks than this wait for each.'),
  cpuPercent: z
    .int()
    .min(1)
    .default(70)
    .describe(
      'A HorizontalPodAutoscaler adds workers until each uses no more than this share of the CPU it requests.',
    ),
});

const replicas = z.int().min(0).default(2);

export const values = z.strictObject({
  size: z
    .enum(['auto', 'small', 'replicated'])
    .default('auto')
    .describe(
      '`small`: one pod, in which one process is watcher, worker and observer, with the bundled NATS and Redis beside it. `replicated`: pods of their own for each, as `watcher`, `worker` and `observer` say. `auto`: `small`, unless you set their `replicas`, `resources` or `autoscaling`, or the release was installed before there were sizes. It can be changed at any time.',
    ),
  image: group("Quorate's image: the same for all services.", {
    ...image('quorate', '', "Tag; empty: the version of the chart's application."),
    pullSecrets: z
      .array(z.strictObject({ name: z.string() }))
      .default([])
      .describe('Secrets of the registry, as `[{name: …}]`; the bundled NATS and Redis use them as well.'),
  }),
  kubeId: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/)
    .default('local')
    .describe(
      'Id of this Kubernetes cluster in events and records. Give each its own where several share NATS or Redis.',
    ),
  kubes: group(
    'The Kubernetes clusters that are looked after: this one, and more of them (docs/operations/multi-cluster.md).',
    {
      enabled: z
        .boolean()
        .default(false)
        .describe(
          "Whether Secrets in the release's namespace register more; the services may then read the Secrets there.",
        ),
      requestsPerSecond: z
        .number()
        .positive()
        .default(200)
        .describe(
          'How many requests a second each service in each pod sends to the API of one cluster in the long run.',
        ),
      burst: z
        .int()
        .min(1)
        .default(400)
        .describe('How many of these requests may come at once after it was quiet.'),
    },
  ),
  namespaces: z
    .array(z.string().regex(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/))
    .default([])
    .describe(
      'Only clusters of these namespaces, which must exist, are looked after, and rights are given there only. Empty: clusters of every namespace.',
    ),
  clusterWide: z
    .enum(['all', 'annotated'])
    .default('all')
    .describe(
      'Which clusters are looked after if `namespaces` is empty: `all`, or only those that are `annotated` for it. Releases for single namespaces leave these alone. docs/operations/install.md names the annotation.',
    ),
  channel: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/)
    .default('main')
    .describe(
      'Any other than `main` makes a second release, e.g. of the next version, for the clusters that name it in their label `quorate.io/channel` (docs/operations/upgrade.md).',
    ),
  engines: z
    .array(
      z.strictObject({
        package: z.string().regex(/^[^,\s]+$/),
        group: z.string().regex(/^[a-z0-9-]+(\.[a-z0-9-]+)+$/),
        plural: z.string().regex(/^[a-z][a-z0-9]*$/),
      }),
    )
    .default([])
    .describe(
      'Engines of your own that the image has, as `[{package: …, group: …, plural: …}]`: the package, and the resource that the services get rights for (docs/development/outside-engines.md).',
    ),
  logLevel: z
    .enum(['debug', 'info', 'warn', 'error'])
    .default('info')
    .describe('How much the services log; `info` is quiet while all is well.'),
  digestKey: group('The key by which secrets are told apart in events and records, which never hold them.', {
    existingSecret: text(
      'Name of a Secret that holds it. Empty: each process makes up its own, and a secret that stays the same looks changed from one process to the next.',
    ),
    key: z
      .string()
      .default('digest-key')
      .describe('Key in that Secret; its value has 16 characters or more.'),
  }),
  operator: group('The one process of the size `small`.', {
    resources: resources({ cpu: '100m', memory: '160Mi' }, { cpu: '2', memory: '768Mi' }),
  }),
  standby: group(
    'A second operator on another node, which takes over when the main pods fail (docs/operations/high-availability.md). It has the resources of `operator`, `nats` and `redis`.',
    {
      enabled: z
        .boolean()
        .default(true)
        .describe('Whether to run it. The size `replicated` with a NATS and a Redis of yours has none.'),
    },
  ),
  watcher: group('Watcher: Kubernetes → events. Of the size `replicated`.', {
    replicas: replicas.describe(
      'Pods. Two do the same work at once, and NATS keeps one copy: none waits for the other to fail.',
    ),
    resources: resources({ cpu: '50m', memory: '160Mi' }, { cpu: '1', memory: '512Mi' }),
  }),
  worker: group('Worker: events → tasks → changes. The size `small` heeds `concurrency` and `exec` alone.', {
    replicas: replicas.describe('Pods, where autoscaling is off. Each takes tasks as it has hands free.'),
    concurrency: z
      .int()
      .min(1)
      .max(1000)
      .default(20)
      .describe('How many database clusters one worker looks after at once.'),
    exec: z
      .boolean()
      .default(false)
      .describe(
        'Whether workers may run commands in pods, as a resource with `role` or `leave` asks for. Usage then measures how full claims are. Who may do that can read all that a pod can.',
      ),
    autoscaling,
    resources: resources({ cpu: '100m', memory: '160Mi' }, { cpu: '2', memory: '512Mi' }),
  }),
  observer: group('Observer: records → status and Kubernetes Events. Of the size `replicated`.', {
    replicas: replicas.describe('Pods. They share the records between them, whatever their number.'),
    resources: resources({ cpu: '50m', memory: '160Mi' }, { cpu: '1', memory: '512Mi' }),
  }),
  console: group(
    'The console as a service, for all who have a token of Kubernetes (docs/operations/console.md).',
    {
      enabled: z.boolean().default(false).describe('Whether to run it. Only then it has any rights.'),
      allowApply: z
        .boolean()
        .default(false)
        .describe('Whether users may apply edits, with their own rights.'),
      fromNamespaces: z
        .array(z.string())
        .default([])
        .describe('Whose pods may reach it, e.g. those of an ingress controller.'),
      resources: resources({ cpu: '50m', memory: '192Mi' }, { cpu: '1', memory: '512Mi' }),
    },
  ),
  nats,
  redis,
  crds: group('The CustomResourceDefinitions of the database clusters.', {
    install: z
      .boolean()
      .default(true)
      .describe(
        'Whether they are part of this release. They stay, with all clusters, when it is uninstalled.',
      ),
  }),
  podDisruptionBudgets: group(
    'Budgets of the services of the size `replicated`: draining a node takes one pod of a service at a time.',
    {
      enabled: z.boolean().default(true).describe('Whether to make them.'),
    },
  ),
  networkPolicies: group('Who may talk to whom; where the network plugin enforces NetworkPolicies.', {
    enabled: z.boolean().default(true).describe('Whether to make them: all else is denied, in and out.'),
    apiServerPorts: z
      .array(z.int().min(1).max(65_535))
      .default([443, 6443])
      .describe('Ports of the Kubernetes API, as its service names it and as it listens.'),
  }),
  usage: group('What clusters ask for and use (docs/operations/usage.md).', {
    everyMinutes: z.int().min(0).max(60).default(15).describe('How often a sample is taken; 0: never.'),
  }),
  serviceMonitor: group('Metrics for the Prometheus operator.', {
    enabled: z
      .boolean()
      .default(false)
      .describe('Whether to make a ServiceMonitor; its kind must be installed.'),
    interval: z.string().default('30s').describe('How often to scrape.'),
    labels: z
      .record(z.string(), z.string())
      .default({})
      .describe('Labels by which your Prometheus selects ServiceMonitors.'),
  }),
  tracing: group('Traces for OpenTelemetry: what became of a change, from service to service.', {
    endpoint: url(
      /^(https?:\/\/[^@,\s]+)?$/,
      'URL of a collector that takes OTLP over HTTP, e.g. `http://collector.monitoring:4318`. Empty: no traces.',
    ),
    share: z.number().min(0).max(1).default(1).describe('How many of the traces are kept, from 0 to 1.'),
    existingSecret: text(
      'Name of a Secret with headers that the collector asks for; empty: it asks for none.',
    ),
    headersKey: z
      .string()
      .default('headers')
      .describe('Key in that Secret; its value is `name=value`, with commas between.'),
  }),
  runAsUser: z
    .union([z.int().min(1), z.null()])
    .default(65_532)
    .describe('User and group of all containers. `null` on OpenShift, which chooses them itself.'),
  priorityClassName: text(
    'Priority class of all pods, e.g. `system-cluster-critical`: databases heal only while Quorate runs. Empty: that of the namespace.',
  ),
  nodeSelector: z
    .record(z.string(), z.string())
    .default({})
    .describe('Only nodes with these labels run pods of this release.'),
  tolerations: z
    .array(z.record(z.string(), z.unknown()))
    .default([])
    .describe('Taints that pods of this release tolerate, as in a pod.'),
  global: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('Not used; Helm puts it here where this chart is part of another.'),
});
