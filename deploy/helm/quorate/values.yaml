# Generated from deploy/chart/values.ts by "npm run generate".
# `small`: one pod, in which one process is watcher, worker and observer, with the bundled NATS and
# Redis beside it. `replicated`: pods of their own for each, as `watcher`, `worker` and `observer`
# say. `auto`: `small`, unless you set their `replicas`, `resources` or `autoscaling`, or the release
# was installed before there were sizes. It can be changed at any time.
size: auto

# Quorate's image: the same for all services.
image:
  # Image without its tag.
  repository: quorate
  # Tag; empty: the version of the chart's application.
  tag: ""
  # When nodes fetch the image.
  pullPolicy: IfNotPresent
  # Secrets of the registry, as `[{name: …}]`; the bundled NATS and Redis use them as well.
  pullSecrets: []

# Id of this Kubernetes cluster in events and records. Give each its own where several share NATS or
# Redis.
kubeId: local

# The Kubernetes clusters that are looked after: this one, and more of them
# (docs/operations/multi-cluster.md).
kubes:
  # Whether Secrets in the release's namespace register more; the services may then read the Secrets
  # there.
  enabled: false
  # How many requests a second each service in each pod sends to the API of one cluster in the long
  # run.
  requestsPerSecond: 200
  # How many of these requests may come at once after it was quiet.
  burst: 400

# Only clusters of these namespaces, which must exist, are looked after, and rights are given there
# only. Empty: clusters of every namespace.
namespaces: []

# Which clusters are looked after if `namespaces` is empty: `all`, or only those that are `annotated`
# for it. Releases for single namespaces leave these alone. docs/operations/install.md names the
# annotation.
clusterWide: all

# Any other than `main` makes a second release, e.g. of the next version, for the clusters that name
# it in their label `quorate.io/channel` (docs/operations/upgrade.md).
channel: main

# Engines of your own that the image has, as `[{package: …, group: …, plural: …}]`: the package, and
# the resource that the services get rights for (docs/development/outside-engines.md).
engines: []

# How much the services log; `info` is quiet while all is well.
logLevel: info

# The key by which secrets are told apart in events and records, which never hold them.
digestKey:
  # Name of a Secret that holds it. Empty: each process makes up its own, and a secret that stays the
  # same looks changed from one process to the next.
  existingSecret: ""
  # Key in that Secret; its value has 16 characters or more.
  key: digest-key

# The one process of the size `small`.
operator:
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 100m
      memory: 160Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "2"
      memory: 768Mi

# A second operator on another node, which takes over when the main pods fail
# (docs/operations/high-availability.md). It has the resources of `operator`, `nats` and `redis`.
standby:
  # Whether to run it. The size `replicated` with a NATS and a Redis of yours has none.
  enabled: true

# Watcher: Kubernetes → events. Of the size `replicated`.
watcher:
  # Pods. Two do the same work at once, and NATS keeps one copy: none waits for the other to fail.
  replicas: 2
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 50m
      memory: 160Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "1"
      memory: 512Mi

# Worker: events → tasks → changes. The size `small` heeds `concurrency` and `exec` alone.
worker:
  # Pods, where autoscaling is off. Each takes tasks as it has hands free.
  replicas: 2
  # How many database clusters one worker looks after at once.
  concurrency: 20
  # Whether workers may run commands in pods, as a resource with `role` or `leave` asks for. Usage
  # then measures how full claims are. Who may do that can read all that a pod can.
  exec: false
  # More workers while tasks wait for one; needs the size `replicated`.
  autoscaling:
    # Whether the number of workers follows the load.
    enabled: false
    # `keda` scales by the tasks that wait in Redis, `hpa` by CPU, `auto` with KEDA where the cluster
    # has it.
    kind: auto
    # The fewest workers.
    minReplicas: 2
    # The most workers.
    maxReplicas: 10
    # KEDA adds workers until no more tasks than this wait for each.
    waitingTasksPerWorker: 20
    # A HorizontalPodAutoscaler adds workers until each uses no more than this share of the CPU it
    # requests.
    cpuPercent: 70
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 100m
      memory: 160Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "2"
      memory: 512Mi

# Observer: records → status and Kubernetes Events. Of the size `replicated`.
observer:
  # Pods. They share the records between them, whatever their number.
  replicas: 2
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 50m
      memory: 160Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "1"
      memory: 512Mi

# The console as a service, for all who have a token of Kubernetes (docs/operations/console.md).
console:
  # Whether to run it. Only then it has any rights.
  enabled: false
  # Whether users may apply edits, with their own rights.
  allowApply: false
  # Whose pods may reach it, e.g. those of an ingress controller.
  fromNamespaces: []
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 50m
      memory: 192Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "1"
      memory: 512Mi

# NATS with JetStream: the message bus.
nats:
  # URLs of an existing NATS, separated by commas, without credentials: `nats://…`, or `tls://…` for
  # TLS. Empty: one is installed for Quorate, a single server.
  url: ""
  # Goes before the names of the streams EVENTS, DECISIONS and DEAD, where an existing NATS has
  # streams of these names, e.g. `QUORATE_`.
  streamPrefix: ""
  # Credentials for an existing NATS.
  auth:
    # Name of the Secret that holds them; empty: none are needed.
    existingSecret: ""
    # Key in the Secret of the user name.
    userKey: ""
    # Key in the Secret of the password.
    passwordKey: ""
    # Key in the Secret of a token, instead of user and password.
    tokenKey: ""
    # Key in the Secret of a credentials file (JWT and seed), as `nsc generate creds` writes it.
    credsKey: ""
  # Certificates for TLS to an existing NATS.
  tls:
    # Name of the Secret that holds them. Not needed where a public authority vouches for the server.
    existingSecret: ""
    # Key in the Secret of the authorities (PEM) that may vouch for the server; empty: those of Node.
    caKey: ca.crt
    # Key in the Secret of the certificate (PEM) that Quorate shows, for mutual TLS.
    certKey: ""
    # Key in the Secret of the private key (PEM) of that certificate.
    keyKey: ""
  # Image of the bundled NATS; any that has `nats-server`, `sh`, `sleep` and `chown` on its PATH.
  image:
    # Image without its tag.
    repository: docker.io/library/nats
    # Tag.
    tag: 2.14.5-alpine
    # When nodes fetch the image.
    pullPolicy: IfNotPresent
  # The claim of the bundled NATS, for the history that people ask about.
  persistence:
    # Whether there is one. Without, the history ends with each pod. Quorate itself needs none, so
    # this can be changed at any time; turning it off deletes the claim.
    enabled: true
    # Its size; the streams reserve 2.1 GiB of it.
    size: 4Gi
    # Its storage class; empty: the cluster's default.
    storageClass: ""
    # A PVC of yours, in place of one of the chart. Empty: the one that the first version of the chart
    # has made, if Helm finds it.
    existingClaim: ""
    # Whether the pod first makes the volume its own, as root with no capability but CHOWN, since
    # hostPath and NFS ignore `fsGroup`. Turn it off in a namespace for `restricted` pods.
    chown: true
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 50m
      memory: 64Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "1"
      memory: 512Mi

# Redis: the queue of tasks.
redis:
  # URL of an existing Redis: `redis://…`, or `rediss://…` for TLS, without credentials. It must not
  # evict (maxmemory-policy noeviction). Empty: one is installed for Quorate, a single server.
  url: ""
  # Credentials for an existing Redis.
  auth:
    # Name of the Secret that holds them; empty: none are needed.
    existingSecret: ""
    # Key in the Secret of the user name; not needed where only a password is set.
    usernameKey: ""
    # Key in the Secret of the password.
    passwordKey: password
  # Certificates for TLS to an existing Redis.
  tls:
    # Name of the Secret that holds them. Not needed where a public authority vouches for the server.
    existingSecret: ""
    # Key in the Secret of the authorities (PEM) that may vouch for the server; empty: those of Node.
    caKey: ca.crt
    # Key in the Secret of the certificate (PEM) that Quorate shows, for mutual TLS.
    certKey: ""
    # Key in the Secret of the private key (PEM) of that certificate.
    keyKey: ""
  # Image of the bundled Redis; any that has `redis-server` and `sleep` on its PATH.
  image:
    # Image without its tag.
    repository: docker.io/library/redis
    # Tag.
    tag: 7.2.16-alpine
    # When nodes fetch the image.
    pullPolicy: IfNotPresent
  # A PVC for the bundled Redis. Quorate needs none: it fills an empty Redis again.
  persistence:
    # Whether there is one. The volume must honour `fsGroup`.
    enabled: false
    # Its size.
    size: 1Gi
    # Its storage class; empty: the cluster's default.
    storageClass: ""
  # What the container asks for, and the most it gets.
  resources:
    # What the scheduler reserves.
    requests:
      cpu: 50m
      memory: 64Mi
    # Above the memory it is restarted, above the CPU slowed down.
    limits:
      cpu: "1"
      memory: 256Mi

# The CustomResourceDefinitions of the database clusters.
crds:
  # Whether they are part of this release. They stay, with all clusters, when it is uninstalled.
  install: true

# Budgets of the services of the size `replicated`: draining a node takes one pod of a service at a
# time.
podDisruptionBudgets:
  # Whether to make them.
  enabled: true

# Who may talk to whom; where the network plugin enforces NetworkPolicies.
networkPolicies:
  # Whether to make them: all else is denied, in and out.
  enabled: true
  # Ports of the Kubernetes API, as its service names it and as it listens.
  apiServerPorts:
    - 443
    - 6443

# What clusters ask for and use (docs/operations/usage.md).
usage:
  # How often a sample is taken; 0: never.
  everyMinutes: 15

# Metrics for the Prometheus operator.
serviceMonitor:
  # Whether to make a ServiceMonitor; its kind must be installed.
  enabled: false
  # How often to scrape.
  interval: 30s
  # Labels by which your Prometheus selects ServiceMonitors.
  labels: {}

# Traces for OpenTelemetry: what became of a change, from service to service.
tracing:
  # URL of a collector that takes OTLP over HTTP, e.g. `http://collector.monitoring:4318`. Empty: no
  # traces.
  endpoint: ""
  # How many of the traces are kept, from 0 to 1.
  share: 1
  # Name of a Secret with headers that the collector asks for; empty: it asks for none.
  existingSecret: ""
  # Key in that Secret; its value is `name=value`, with commas between.
  headersKey: headers

# User and group of all containers. `null` on OpenShift, which chooses them itself.
runAsUser: 65532

# Priority class of all pods, e.g. `system-cluster-critical`: databases heal only while Quorate runs.
# Empty: that of the namespace.
priorityClassName: ""

# Only nodes with these labels run pods of this release.
nodeSelector: {}

# Taints that pods of this release tolerate, as in a pod.
tolerations: []
