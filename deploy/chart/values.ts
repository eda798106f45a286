import { z } from 'zod';
import { group, image, resources, text, url } from './fields.ts';
import { nats, redis, serverLogins } from './server-values.ts';

/**
 * The values of the Helm chart: their types, defaults and descriptions. `values.yaml`, `values.schema.json` and
 * `docs/reference/chart-values.md` are written from here by "npm run generate".
 */

const autoscaling = group('Adds workers while tasks are queued. Requires the size `replicated`.', {
  enabled: z.boolean().default(false).describe('Scales the workers with the load.'),
  kind: z
    .enum(['auto', 'keda', 'hpa'])
    .default('auto')
    .describe(
      '`keda` scales on the tasks waiting in Redis, `hpa` on CPU. `auto` uses KEDA if it is installed.',
    ),
  minReplicas: z.int().min(1).default(2).describe('Minimum number of workers.'),
  maxReplicas: z.int().min(1).default(10).describe('Maximum number of workers.'),
  waitingTasksPerWorker: z.int().min(1).default(20).describe('KEDA target: waiting tasks per worker.'),
  cpuPercent: z
    .int()
    .min(1)
    .default(70)
    .describe('HorizontalPodAutoscaler target: CPU usage as a percentage of the request.'),
});

const policy = (description: string) => z.boolean().default(false).describe(description);

const policies = group(
  'Rules for all clusters, which the API server enforces (docs/operations/tenants.md).',
  {
    requireTls: policy('Refuses a database without TLS for clients.'),
    requireAuthentication: policy('Refuses a database whose clients need no password or certificate.'),
    forbidHostNetwork: policy('Refuses `spec.hostNetwork`.'),
    forbidExternalAccess: policy('Refuses `spec.externalAccess`, and external `spec.listeners`.'),
    forbidClusterIssuers: policy('Refuses a ClusterIssuer in `spec.tls.issuerRef`.'),
    forbidBorrowedSecrets: z
      .boolean()
      .default(true)
      .describe(
        'Refuses a User whose `spec.secret` names a Secret that its author may not read. It applies in all managed namespaces, whatever `namespaceSelector` says.',
      ),
    allowedImages: z
      .array(z.string().min(1))
      .default([])
      .describe(
        'Prefixes of the images that a spec may name, e.g. `example.com/databases/`. If empty, all are allowed.',
      ),
    namespaceSelector: z
      .record(z.string(), z.unknown())
      .default({})
      .describe(
        'Label selector of the namespaces in which the other rules apply. If empty, they apply in all.',
      ),
  },
);

const replicas = z.int().min(0).default(2);

export const values = z.strictObject({
  size: z
    .enum(['auto', 'small', 'replicated'])
    .default('auto')
    .describe(
      '`small`: one pod, with watcher, worker and observer in one process, next to the bundled NATS and Redis. ' +
        '`replicated`: separate pods, configured by `watcher`, `worker` and `observer`. `auto`: `small`, unless ' +
        'you set their `replicas`, `resources` or `autoscaling`, or the release predates this value. You can ' +
        'change it at any time.',
    ),
  image: group("Quorate's image, used by all services.", {
    ...image('quorate', '', "Image tag. Defaults to the chart's appVersion."),
    pullSecrets: z
      .array(z.strictObject({ name: z.string() }))
      .default([])
      .describe(
        'Image pull Secrets, as `[{name: …}]`. They also apply to the bundled NATS and Redis. Backup and restore pods need Secrets of the same names in their own namespace.',
      ),
  }),
  imageMirror: z
    .string()
    .regex(/^([a-z0-9][a-z0-9.-]*(:[0-9]+)?(\/[a-z0-9][a-z0-9._-]*)*)?$/)
    .default('')
    .describe(
      'Registry and path from which all images are pulled, e.g. `registry.example/mirror`. It is put before the full ' +
        'name of each image (docs/operations/images.md). A change restarts no member.',
    ),
  kubeId: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/)
    .default('local')
    .describe(
      'ID of this Kubernetes cluster in events and records. It must be unique among those that share NATS or Redis.',
    ),
  kubes: group(
    'The managed Kubernetes clusters: this one and any others (docs/operations/multi-cluster.md).',
    {
      enabled: z
        .boolean()
        .default(false)
        .describe(
          "Lets Secrets in the release's namespace register more Kubernetes clusters. The services can then read the " +
            'Secrets in that namespace.',
        ),
      requestsPerSecond: z
        .number()
        .positive()
        .default(200)
        .describe(
          'Sustained rate limit of each process for one Kubernetes API server, in requests per second.',
        ),
      burst: z.int().min(1).default(400).describe('Burst size of that rate limit.'),
    },
  ),
  namespaces: z
    .array(z.string().regex(/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/))
    .default([])
    .describe(
      'Limits Quorate and its RBAC permissions to these namespaces, which must exist. If empty, all namespaces are managed.',
    ),
  clusterWide: z
    .enum(['all', 'annotated'])
    .default('all')
    .describe(
      'Which clusters to manage if `namespaces` is empty: `all`, or only `annotated` ones. Namespaced releases ' +
        'ignore annotated clusters. See docs/operations/install.md for the annotation.',
    ),
  channel: z
    .string()
    .regex(/^[a-z0-9][a-z0-9-]*$/)
    .default('main')
    .describe(
      'A value other than `main` makes this a second release, e.g. of the next version. It manages the clusters ' +
        'whose label `quorate.io/channel` has this value (docs/operations/upgrade.md).',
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
      'Your own engines in the image, as `[{package: …, group: …, plural: …}]`: the package, and the resource ' +
        'for which the services get RBAC permissions (docs/development/outside-engines.md).',
    ),
  clusterDomain: z
    .string()
    .regex(/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/)
    .default('cluster.local')
    .describe('DNS domain of the Kubernetes cluster, for the names in certificates.'),
  logLevel: z
    .enum(['debug', 'info', 'warn', 'error'])
    .default('info')
    .describe('Log level. `info` is quiet while everything is healthy.'),
  digestKey: group('Key for the digests that replace secret values in events and records.', {
    existingSecret: text(
      'Secret with the key. If empty, each process generates its own key, so an unchanged secret appears changed between processes.',
    ),
    key: z
      .string()
      .default('digest-key')
      .describe('Key in that Secret. The value needs at least 16 characters.'),
  }),
  operator: group('The single process of the size `small`.', {
    resources: resources({ cpu: '100m', memory: '256Mi' }, { cpu: '2', memory: '768Mi' }),
  }),
  standby: group(
    'A spare operator on another node, which acquires the Lease when the main pods fail ' +
      '(docs/operations/high-availability.md). It uses the resource settings of `operator`, `nats` and `redis`.',
    {
      enabled: z
        .boolean()
        .default(true)
        .describe(
          'Runs the spare operator. It is never installed for the size `replicated` with external NATS and Redis.',
        ),
    },
  ),
  watcher: group('The watcher publishes Kubernetes changes as events. Size `replicated` only.', {
    replicas: replicas.describe(
      'Number of pods. All are active and NATS deduplicates their events, so there is no failover delay.',
    ),
    resources: resources({ cpu: '50m', memory: '160Mi' }, { cpu: '1', memory: '512Mi' }),
  }),
  worker: group('The worker reconciles clusters. The size `small` uses only `concurrency` and `exec`.', {
    replicas: replicas.describe(
      'Number of pods, if autoscaling is off. Each takes tasks as it has capacity.',
    ),
    concurrency: z
      .int()
      .min(1)
      .max(1000)
      .default(20)
      .describe(
        'Maximum concurrent reconciles per worker. Repairs can exceed it while the worker has CPU left.',
      ),
    exec: z
      .boolean()
      .default(false)
      .describe(
        'Grants workers `pods/exec`, which resources with `role` or `leave` need. It also enables measuring PVC ' +
          'usage. This permission gives access to everything that a pod can read.',
      ),
    autoscaling,
    resources: resources({ cpu: '100m', memory: '160Mi' }, { cpu: '2', memory: '512Mi' }),
  }),
  observer: group(
    'The observer writes status and Kubernetes Events from decision records. Size `replicated` only.',
    {
      replicas: replicas.describe('Number of pods. Any number of them can share the decision records.'),
      resources: resources({ cpu: '50m', memory: '160Mi' }, { cpu: '1', memory: '512Mi' }),
    },
  ),
  console: group(
    'The console as an in-cluster service. Users sign in with a Kubernetes token (docs/operations/console.md).',
    {
      enabled: z
        .boolean()
        .default(false)
        .describe('Runs the console. It gets RBAC permissions only if enabled.'),
      allowApply: z
        .boolean()
        .default(false)
        .describe('Lets users apply edits, with their own RBAC permissions.'),
      fromNamespaces: z
        .array(z.string())
        .default([])
        .describe('Namespaces whose pods can reach the console, e.g. that of an ingress controller.'),
      resources: resources({ cpu: '50m', memory: '192Mi' }, { cpu: '1', memory: '512Mi' }),
    },
  ),
  nodeAgent: group(
    "A DaemonSet that resets applications' connections to dead or hung members (docs/operations/node-agent.md).",
    {
      enabled: z.boolean().default(false).describe('Runs the node agent.'),
      namespace: z
        .string()
        .default('')
        .describe("A namespace that allows privileged pods, e.g. `kube-system`. Defaults to the release's."),
      nodeSelector: z
        .record(z.string(), z.string())
        .default({})
        .describe(
          'Limits the node agent to some nodes. The agent must run on the nodes where the applications run.',
        ),
      netnsPath: z
        .string()
        .default('/var/run/netns')
        .describe("Where the container runtime mounts the pods' network namespaces."),
      resources: resources({ cpu: '20m', memory: '64Mi' }, { cpu: '1', memory: '256Mi' }),
    },
  ),
  nats,
  redis,
  serverLogins,
  crds: group('The CustomResourceDefinitions of the database clusters.', {
    install: z
      .boolean()
      .default(true)
      .describe('Installs the CRDs with this release. Uninstalling keeps them and all clusters.'),
  }),
  userRoles: group(
    "ClusterRoles that add Quorate's kinds to `view`, `edit` and `admin` (docs/operations/tenants.md).",
    {
      enabled: z.boolean().default(true).describe('Creates the ClusterRoles.'),
    },
  ),
  policies,
  podDisruptionBudgets: group(
    'PodDisruptionBudgets for the size `replicated`. A node drain evicts one pod per service at a time.',
    {
      enabled: z.boolean().default(true).describe('Creates the PodDisruptionBudgets.'),
    },
  ),
  networkPolicies: group('NetworkPolicies. They take effect only if the network plugin enforces them.', {
    enabled: z
      .boolean()
      .default(true)
      .describe('Creates the NetworkPolicies. They deny all other ingress and egress.'),
    istioAmbient: z
      .boolean()
      .default(false)
      .describe("Opens port 15008 between Quorate's pods, for a namespace in Istio's ambient mode."),
    scrapers: z
      .array(z.record(z.string(), z.unknown()))
      .default([])
      .describe(
        "Who may read Quorate's own metrics on port 8080, as in the `from` of a NetworkPolicy. `serviceMonitor.enabled` needs at least one.",
      ),
    apiServerPorts: z
      .array(z.int().min(1).max(65_535))
      .default([443, 6443])
      .describe(
        'Ports of the Kubernetes API server: its Service port and its target port. A cluster-wide `helm install` adds those of the Service `kubernetes`.',
      ),
  }),
  usage: group("Sampling of the clusters' resource requests and usage (docs/operations/usage.md).", {
    everyMinutes: z
      .int()
      .min(0)
      .max(60)
      .default(15)
      .describe('Sampling interval in minutes. 0 disables sampling.'),
  }),
  serviceMonitor: group('Metrics for the Prometheus operator.', {
    enabled: z.boolean().default(false).describe('Creates a ServiceMonitor. Its CRD must be installed.'),
    interval: z.string().default('30s').describe('Scrape interval.'),
    labels: z
      .record(z.string(), z.string())
      .default({})
      .describe('Labels by which your Prometheus selects ServiceMonitors.'),
  }),
  podMonitor: group('Metrics of the clusters that have `spec.monitoring`, for the Prometheus operator.', {
    enabled: z.boolean().default(false).describe('Creates a PodMonitor. Its CRD must be installed.'),
    interval: z.string().default('30s').describe('Scrape interval.'),
    labels: z
      .record(z.string(), z.string())
      .default({})
      .describe('Labels by which your Prometheus selects PodMonitors.'),
  }),
  prometheusRule: group('Alert rules for the Prometheus operator. They need the ServiceMonitor.', {
    enabled: z.boolean().default(false).describe('Creates a PrometheusRule. Its CRD must be installed.'),
    labels: z
      .record(z.string(), z.string())
      .default({})
      .describe('Labels by which your Prometheus selects PrometheusRules.'),
    disabled: z.array(z.string()).default([]).describe('Names of the alerts to leave out.'),
    sourceUrl: url(
      /^(https?:\/\/[^@\s]+)?$/,
      "URL at which your team browses Quorate's source. Each `runbook_url` is a path below it.",
    ),
  }),
  dashboards: group('Grafana dashboards.', {
    enabled: z.boolean().default(false).describe("Creates a ConfigMap for Grafana's dashboard sidecar."),
    namespace: text("Namespace of the ConfigMap. Defaults to the release's."),
    labels: z
      .record(z.string(), z.string())
      .default({ grafana_dashboard: '1' })
      .describe('Labels by which the sidecar selects ConfigMaps.'),
  }),
  tracing: group('OpenTelemetry traces, which follow a change across the services.', {
    endpoint: url(
      /^(https?:\/\/[^@,\s]+)?$/,
      'URL of an OTLP/HTTP collector, e.g. `http://collector.monitoring:4318`. If empty, tracing is off.',
    ),
    share: z.number().min(0).max(1).default(1).describe('Fraction of traces to sample, from 0 to 1.'),
    existingSecret: text('Secret with HTTP headers for the collector. Leave it empty if none are needed.'),
    headersKey: z
      .string()
      .default('headers')
      .describe('Key in that Secret. The value is a comma-separated list of `name=value`.'),
  }),
  runAsUser: z
    .union([z.int().min(1), z.null()])
    .default(65_532)
    .describe('User and group ID of all containers. Set it to `null` on OpenShift, which assigns them.'),
  requiredAntiAffinity: z
    .boolean()
    .default(true)
    .describe(
      'Adds a required pod anti-affinity, so that after a change of `size` the new pods wait until the old pods have ended. GKE Autopilot refuses that rule. If this is false, the chart refuses to change `size`.',
    ),
  priorityClassName: text(
    'PriorityClass of all pods, e.g. `system-cluster-critical`. Databases are repaired only while Quorate ' +
      'runs. If empty, the default priority applies.',
  ),
  nodeSelector: z
    .record(z.string(), z.string())
    .default({})
    .describe('Node selector for all pods of this release.'),
  tolerations: z
    .array(z.record(z.string(), z.unknown()))
    .default([])
    .describe('Tolerations for all pods of this release.'),
  global: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('Unused. Helm sets it when this chart is a subchart.'),
});
