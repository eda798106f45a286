# Generated from deploy/chart/values.ts by "npm run generate".
# `small`: one pod, with watcher, worker and observer in one process, next to the bundled NATS and
# Redis. `replicated`: separate pods, configured by `watcher`, `worker` and `observer`. `auto`:
# `small`, unless you set their `replicas`, `resources` or `autoscaling`, or the release predates this
# value. You can change it at any time.
size: auto

# Quorate's image, used by all services.
image:
  # Image, without the tag.
  repository: quorate
  # Image tag. Defaults to the chart's appVersion.
  tag: ""
  # Image pull policy.
  pullPolicy: IfNotPresent
  # Image pull Secrets, as `[{name: …}]`. They also apply to the bundled NATS and Redis. Backup and
  # restore pods need Secrets of the same names in their own namespace.
  pullSecrets: []

# Registry and path from which all images are pulled, e.g. `registry.example/mirror`. It is put before
# the full name of each image (docs/operations/images.md). A change restarts no member.
imageMirror: ""

# ID of this Kubernetes cluster in events and records. It must be unique among those that share NATS
# or Redis.
kubeId: local

# The managed Kubernetes clusters: this one and any others (docs/operations/multi-cluster.md).
kubes:
  # Lets Secrets in the release's namespace register more Kubernetes clusters. The services can then
  # read the Secrets in that namespace.
  enabled: false
  # Sustained rate limit of each process for one Kubernetes API server, in requests per second.
  requestsPerSecond: 200
  # Burst size of that rate limit.
  burst: 400

# Limits Quorate and its RBAC permissions to these namespaces, which must exist. If empty, all
# namespaces are managed.
namespaces: []

# Which clusters to manage if `namespaces` is empty: `all`, or only `annotated` ones. Namespaced
# releases ignore annotated clusters. See docs/operations/install.md for the annotation.
clusterWide: all

# A value other than `main` makes this a second release, e.g. of the next version. It manages the
# clusters whose label `quorate.io/channel` has this value (docs/operations/upgrade.md).
channel: main

# Your own engines in the image, as `[{package: …, group: …, plural: …}]`: the package, and the
# resource for which the services get RBAC permissions (docs/development/outside-engines.md).
engines: []

# DNS domain of the Kubernetes cluster, for the names in certificates.
clusterDomain: cluster.local

# Log level. `info` is quiet while everything is healthy.
logLevel: info

# Key for the digests that replace secret values in events and records.
digestKey:
  # Secret with the key. If empty, each process generates its own key, so an unchanged secret appears
  # changed between processes.
  existingSecret: ""
  # Key in that Secret. The value needs at least 16 characters.
  key: digest-key

# The single process of the size `small`.
operator:
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 100m
      memory: 256Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "2"
      memory: 768Mi

# A spare operator on another node, which acquires the Lease when the main pods fail
# (docs/operations/high-availability.md). It uses the resource settings of `operator`, `nats` and
# `redis`.
standby:
  # Runs the spare operator. It is never installed for the size `replicated` with external NATS and
  # Redis.
  enabled: true

# The watcher publishes Kubernetes changes as events. Size `replicated` only.
watcher:
  # Number of pods. All are active and NATS deduplicates their events, so there is no failover delay.
  replicas: 2
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 50m
      memory: 160Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 512Mi

# The worker reconciles clusters. The size `small` uses only `concurrency` and `exec`.
worker:
  # Number of pods, if autoscaling is off. Each takes tasks as it has capacity.
  replicas: 2
  # Maximum concurrent reconciles per worker. Repairs can exceed it while the worker has CPU left.
  concurrency: 20
  # Grants workers `pods/exec`, which resources with `role` or `leave` need. It also enables measuring
  # PVC usage. This permission gives access to everything that a pod can read.
  exec: false
  # Adds workers while tasks are queued. Requires the size `replicated`.
  autoscaling:
    # Scales the workers with the load.
    enabled: false
    # `keda` scales on the tasks waiting in Redis, `hpa` on CPU. `auto` uses KEDA if it is installed.
    kind: auto
    # Minimum number of workers.
    minReplicas: 2
    # Maximum number of workers.
    maxReplicas: 10
    # KEDA target: waiting tasks per worker.
    waitingTasksPerWorker: 20
    # HorizontalPodAutoscaler target: CPU usage as a percentage of the request.
    cpuPercent: 70
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 100m
      memory: 160Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "2"
      memory: 512Mi

# The observer writes status and Kubernetes Events from decision records. Size `replicated` only.
observer:
  # Number of pods. Any number of them can share the decision records.
  replicas: 2
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 50m
      memory: 160Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 512Mi

# The console as an in-cluster service. Users sign in with a Kubernetes token
# (docs/operations/console.md).
console:
  # Runs the console. It gets RBAC permissions only if enabled.
  enabled: false
  # Lets users apply edits, with their own RBAC permissions.
  allowApply: false
  # Namespaces whose pods can reach the console, e.g. that of an ingress controller.
  fromNamespaces: []
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 50m
      memory: 192Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 512Mi

# A DaemonSet that resets applications' connections to dead or hung members
# (docs/operations/node-agent.md).
nodeAgent:
  # Runs the node agent.
  enabled: false
  # A namespace that allows privileged pods, e.g. `kube-system`. Defaults to the release's.
  namespace: ""
  # Limits the node agent to some nodes. The agent must run on the nodes where the applications run.
  nodeSelector: {}
  # Where the container runtime mounts the pods' network namespaces.
  netnsPath: /var/run/netns
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 20m
      memory: 64Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 256Mi

# NATS with JetStream: the message bus.
nats:
  # Comma-separated URLs of an external NATS, without credentials: `nats://…`, or `tls://…` for TLS.
  # If empty, the chart installs a single NATS server.
  url: ""
  # Prefix for the stream names EVENTS, DECISIONS and DEAD, e.g. `QUORATE_`. Set it if an external
  # NATS already uses these names.
  streamPrefix: ""
  # Credentials for an external NATS.
  auth:
    # Secret with the credentials. Leave it empty if none are needed.
    existingSecret: ""
    # Secret key of the user name.
    userKey: ""
    # Secret key of the password.
    passwordKey: ""
    # Secret key of a token, used instead of user and password.
    tokenKey: ""
    # Secret key of a credentials file (JWT and seed) from `nsc generate creds`.
    credsKey: ""
  # TLS certificates for an external NATS.
  tls:
    # Secret with the certificates. Not needed if a public CA signed the server certificate.
    existingSecret: ""
    # Secret key of the CA bundle (PEM) that verifies the server. If empty, the CAs that Node.js
    # trusts are used.
    caKey: ca.crt
    # Secret key of the client certificate (PEM), for mutual TLS.
    certKey: ""
    # Secret key of the client certificate's private key (PEM).
    keyKey: ""
  # Image of the bundled NATS. It needs `nats-server`, `sh`, `sleep` and `chown` on its PATH.
  image:
    # Image, without the tag.
    repository: docker.io/library/nats
    # Tag.
    tag: 2.14.10-alpine
    # Image pull policy.
    pullPolicy: IfNotPresent
  # PVC of the bundled NATS, which stores the event and decision history.
  persistence:
    # Creates the PVC. Without it, the history is lost with the pod. Reconciliation does not depend on
    # it, so you can change this at any time. Disabling it deletes the PVC.
    enabled: true
    # PVC size. The streams reserve 2.1 GiB.
    size: 4Gi
    # StorageClass name. If empty, the default StorageClass is used.
    storageClass: ""
    # An existing PVC to use instead of the chart's. If empty, the PVC created by the first chart
    # version is used, if Helm finds it.
    existingClaim: ""
    # Changes the volume's owner at pod start, as root with only the CHOWN capability, because
    # hostPath and NFS ignore `fsGroup`. Helm skips it in a namespace that enforces `restricted`. With
    # `helm template`, disable it yourself.
    chown: true
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 50m
      memory: 192Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 512Mi

# Redis: the task queue.
redis:
  # URL of an external Redis, without credentials: `redis://…`, or `rediss://…` for TLS. It must run
  # with `maxmemory-policy noeviction`. If empty, the chart installs a single Redis server.
  url: ""
  # Credentials for an external Redis.
  auth:
    # Secret with the credentials. Leave it empty if none are needed.
    existingSecret: ""
    # Secret key of the user name. Not needed for password-only authentication.
    usernameKey: ""
    # Secret key of the password.
    passwordKey: password
  # TLS certificates for an external Redis.
  tls:
    # Secret with the certificates. Not needed if a public CA signed the server certificate.
    existingSecret: ""
    # Secret key of the CA bundle (PEM) that verifies the server. If empty, the CAs that Node.js
    # trusts are used.
    caKey: ca.crt
    # Secret key of the client certificate (PEM), for mutual TLS.
    certKey: ""
    # Secret key of the client certificate's private key (PEM).
    keyKey: ""
  # Image of the bundled Redis. It needs `redis-server` and `sleep` on its PATH, and `sh` for a login.
  image:
    # Image, without the tag.
    repository: docker.io/library/redis
    # Tag.
    tag: 7.2.17-alpine
    # Image pull policy.
    pullPolicy: IfNotPresent
  # Optional PVC for the bundled Redis. Quorate refills an empty Redis by itself.
  persistence:
    # Creates the PVC. The volume must honour `fsGroup`.
    enabled: false
    # PVC size.
    size: 1Gi
    # StorageClass name. If empty, the default StorageClass is used.
    storageClass: ""
  # Container resource requests and limits.
  resources:
    # Resources that the scheduler reserves.
    requests:
      cpu: 50m
      memory: 64Mi
    # The container is restarted above the memory limit, and throttled above the CPU limit.
    limits:
      cpu: "1"
      memory: 256Mi

# Whether the bundled NATS and Redis require passwords, which Quorate generates
# (docs/operations/server-logins.md). With `none`, only NetworkPolicies protect them. A change
# restarts no member.
serverLogins: generated

# The CustomResourceDefinitions of the database clusters.
crds:
  # Installs the CRDs with this release. Uninstalling keeps them and all clusters.
  install: true

# ClusterRoles that add Quorate's kinds to `view`, `edit` and `admin` (docs/operations/tenants.md).
userRoles:
  # Creates the ClusterRoles.
  enabled: true

# Rules for all clusters, which the API server enforces (docs/operations/tenants.md).
policies:
  # Refuses a database without TLS for clients.
  requireTls: false
  # Refuses a database whose clients need no password or certificate.
  requireAuthentication: false
  # Refuses `spec.hostNetwork`.
  forbidHostNetwork: false
  # Refuses `spec.externalAccess`, and external `spec.listeners`.
  forbidExternalAccess: false
  # Refuses a ClusterIssuer in `spec.tls.issuerRef`.
  forbidClusterIssuers: false
  # Refuses a User whose `spec.secret` names a Secret that its author may not read. It applies in all
  # managed namespaces, whatever `namespaceSelector` says.
  forbidBorrowedSecrets: true
  # Prefixes of the images that a spec may name, e.g. `example.com/databases/`. If empty, all are
  # allowed.
  allowedImages: []
  # Label selector of the namespaces in which the other rules apply. If empty, they apply in all.
  namespaceSelector: {}

# PodDisruptionBudgets for the size `replicated`. A node drain evicts one pod per service at a time.
podDisruptionBudgets:
  # Creates the PodDisruptionBudgets.
  enabled: true

# NetworkPolicies. They take effect only if the network plugin enforces them.
networkPolicies:
  # Creates the NetworkPolicies. They deny all other ingress and egress.
  enabled: true
  # Opens port 15008 between Quorate's pods, for a namespace in Istio's ambient mode.
  istioAmbient: false
  # Who may read Quorate's own metrics on port 8080, as in the `from` of a NetworkPolicy.
  # `serviceMonitor.enabled` needs at least one.
  scrapers: []
  # Ports of the Kubernetes API server: its Service port and its target port. A cluster-wide `helm
  # install` adds those of the Service `kubernetes`.
  apiServerPorts:
    - 443
    - 6443

# Sampling of the clusters' resource requests and usage (docs/operations/usage.md).
usage:
  # Sampling interval in minutes. 0 disables sampling.
  everyMinutes: 15

# Metrics for the Prometheus operator.
serviceMonitor:
  # Creates a ServiceMonitor. Its CRD must be installed.
  enabled: false
  # Scrape interval.
  interval: 30s
  # Labels by which your Prometheus selects ServiceMonitors.
  labels: {}

# Metrics of the clusters that have `spec.monitoring`, for the Prometheus operator.
podMonitor:
  # Creates a PodMonitor. Its CRD must be installed.
  enabled: false
  # Scrape interval.
  interval: 30s
  # Labels by which your Prometheus selects PodMonitors.
  labels: {}

# Alert rules for the Prometheus operator. They need the ServiceMonitor.
prometheusRule:
  # Creates a PrometheusRule. Its CRD must be installed.
  enabled: false
  # Labels by which your Prometheus selects PrometheusRules.
  labels: {}
  # Names of the alerts to leave out.
  disabled: []
  # URL at which your team browses Quorate's source. Each `runbook_url` is a path below it.
  sourceUrl: ""

# Grafana dashboards.
dashboards:
  # Creates a ConfigMap for Grafana's dashboard sidecar.
  enabled: false
  # Namespace of the ConfigMap. Defaults to the release's.
  namespace: ""
  # Labels by which the sidecar selects ConfigMaps.
  labels:
    grafana_dashboard: "1"

# OpenTelemetry traces, which follow a change across the services.
tracing:
  # URL of an OTLP/HTTP collector, e.g. `http://collector.monitoring:4318`. If empty, tracing is off.
  endpoint: ""
  # Fraction of traces to sample, from 0 to 1.
  share: 1
  # Secret with HTTP headers for the collector. Leave it empty if none are needed.
  existingSecret: ""
  # Key in that Secret. The value is a comma-separated list of `name=value`.
  headersKey: headers

# User and group ID of all containers. Set it to `null` on OpenShift, which assigns them.
runAsUser: 65532

# Adds a required pod anti-affinity, so that after a change of `size` the new pods wait until the old
# pods have ended. GKE Autopilot refuses that rule. If this is false, the chart refuses to change
# `size`.
requiredAntiAffinity: true

# PriorityClass of all pods, e.g. `system-cluster-critical`. Databases are repaired only while Quorate
# runs. If empty, the default priority applies.
priorityClassName: ""

# Node selector for all pods of this release.
nodeSelector: {}

# Tolerations for all pods of this release.
tolerations: []
