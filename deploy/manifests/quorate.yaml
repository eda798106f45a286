# Quorate with its CRDs, and NATS and Redis of its own: kubectl apply -f quorate.yaml
# Rendered from helm/quorate by "npm run generate".
---
apiVersion: v1
kind: Namespace
metadata:
  name: quorate
  labels:
    pod-security.kubernetes.io/enforce: baseline
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-default-deny
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: default-deny
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Ingress, Egress]
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-services
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: services
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
      app.kubernetes.io/part-of: quorate-services
  policyTypes: [Ingress, Egress]
  ingress:
    # The metrics name every cluster, so only the named scrapers get them. A node always reaches its own pods, for the probes.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
              app.kubernetes.io/part-of: quorate-services
      ports:
        - port: 8080
  egress:
    # DNS, whose pods listen on 5353 on OpenShift.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
    # The API server cannot be selected by labels.
    - ports:
        - port: 443
        - port: 6443
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: operator
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
      ports:
        - port: 4223
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: standby
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # To tell a lost holder of the Lease from a slow one.
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: operator
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
      ports:
        - port: 8080
    # Database members, on any port, because ports differ by database.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-worker
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # Database members, on any port, because ports differ by database.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
              app.kubernetes.io/part-of: quorate-services
      ports:
        - port: 4223
---
# Source: quorate/templates/standby.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
automountServiceAccountToken: false
---
# Source: quorate/templates/worker.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-worker
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
automountServiceAccountToken: false
---
# Source: quorate/templates/logins.yaml
apiVersion: v1
kind: Secret
metadata:
  name: quorate-nats-login
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
type: Opaque
---
# Source: quorate/templates/logins.yaml
apiVersion: v1
kind: Secret
metadata:
  name: quorate-redis-login
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: redis
type: Opaque
---
# Source: quorate/templates/nats.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
data:
  nats.conf: |
    port: 4223
    http_port: 8222
    authorization {
      user: quorate
      password: $QUOTED_PASSWORD
    }
    jetstream {
      store_dir: /data
      # The streams reserve 2112 MB. Left to itself, NATS takes a share of the disk that is free when it starts, which is
      # less with every message stored, until the streams that it had no longer fit.
      max_file_store: 2560MB
    }
---
# Source: quorate/templates/nats.yaml
# A separate PVC, because a StatefulSet's volumeClaimTemplates are immutable.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 4Gi
---
# Source: quorate/templates/crds/apps.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: apps.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: App
    listKind: AppList
    plural: apps
    singular: app
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: An ordered set of pods with stable names and their own volumes, managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                members:
                  default: 3
                  description: Number of members. They are named <name>-0, <name>-1 and so on.
                  type: integer
                  minimum: 0
                  maximum: 1000
                  format: int32
                image:
                  type: string
                  minLength: 1
                  description: Container image, including the tag.
                command:
                  description: Container command. Defaults to the command of the image.
                  minItems: 1
                  type: array
                  items:
                    type: string
                ports:
                  default:
                    client: 80
                  description: Ports that the members listen on, by port name.
                  type: object
                  properties:
                    client:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      description: Client port.
                      format: int32
                  required:
                    - client
                  x-kubernetes-preserve-unknown-fields: true
                storage:
                  description: A PVC for each member, kept for the member's lifetime. If unset, the data is deleted with the
                    pod.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    path:
                      default: /data
                      description: Mount path of the volume.
                      type: string
                      pattern: ^\/
                    volumes:
                      description: Further PVCs for each member. A new one starts empty. A removed one is retained.
                      maxItems: 7
                      type: array
                      items:
                        type: object
                        properties:
                          size:
                            type: string
                            pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                            description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                          max:
                            description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                              StorageClass must allow volume expansion.
                            type: string
                            pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          class:
                            description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                            type: string
                            minLength: 1
                          name:
                            type: string
                            maxLength: 30
                            pattern: ^[a-z][a-z0-9]*(?:-[a-z][a-z0-9]*)*$
                            description: Its PVCs are named <member>-<name>. In the pod, the volume is named data-<name>.
                          path:
                            type: string
                            pattern: ^\/
                            description: Mount path of the volume. It must not be within that of another.
                        required:
                          - size
                          - name
                          - path
                ready:
                  description: "Readiness probe, as in a container: {exec: {command: […]}} or {httpGet: {path: /, port:
                    client}}."
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                live:
                  description: Liveness probe, as in a container. Kubernetes restarts a member that fails it.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                startup:
                  description: Startup probe, as in a container. The other probes begin once it has passed.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                role:
                  description: Command that prints the member's role as its last line, e.g. `primary`. `quorate status` shows
                    the role. A `primary` or `leader` is restarted last.
                  minItems: 1
                  type: array
                  items:
                    type: string
                leave:
                  description: Command that checks whether the member can stop or restart now. Exit code 0 allows it. Any other
                    code refuses, and the last line of output gives the reason.
                  minItems: 1
                  type: array
                  items:
                    type: string
                save:
                  description: Program in the image, with its arguments, that writes a backup of the member at address $(MEMBER)
                    to stdout. It runs in the backup pod, not as a shell script.
                  minItems: 1
                  type: array
                  items:
                    type: string
                load:
                  description: Command that reads a backup from stdin and writes it to the volume. It runs before a restored
                    member starts.
                  minItems: 1
                  type: array
                  items:
                    type: string
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                persistence:
                  description: "With false, the members have no PVCs: the data is lost with their pods."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyClient:
                  description: The NetworkPolicy admits any pod to the client port, whatever other policies say.
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
              required:
                - image
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/backups.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backups.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Backup
    listKind: BackupList
    plural: backups
    singular: backup
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A backup of a cluster. It runs once, when the resource is created.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    kind:
                      type: string
                      minLength: 1
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      minLength: 1
                      description: Name of the cluster, in the same namespace.
                  required:
                    - kind
                    - name
                  description: The cluster to back up.
                member:
                  description: Backs up this member, even if it can no longer reach the others. This is the last resort after a
                    permanent loss of quorum.
                  type: string
                  minLength: 1
                to:
                  type: object
                  properties:
                    s3:
                      description: Amazon S3 or S3-compatible object storage.
                      type: object
                      properties:
                        bucket:
                          type: string
                          minLength: 3
                          description: Bucket name.
                        prefix:
                          description: Path prefix under which everything is stored.
                          type: string
                        region:
                          description: Bucket region. Defaults to us-east-1.
                          type: string
                        endpoint:
                          description: Endpoint URL, if it is not Amazon S3.
                          type: string
                          format: uri
                        forcePathStyle:
                          description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                            S3-compatible services require it."
                          type: boolean
                        secret:
                          description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                          type: string
                          minLength: 1
                        secretKeys:
                          description: The keys of that Secret, if they have other names.
                          type: object
                          properties:
                            accessKeyId:
                              description: The key to read instead of AWS_ACCESS_KEY_ID.
                              type: string
                              pattern: ^[\w.-]{1,253}$
                            secretAccessKey:
                              description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                              type: string
                              pattern: ^[\w.-]{1,253}$
                      required:
                        - bucket
                    azure:
                      description: Azure Blob Storage.
                      type: object
                      properties:
                        container:
                          type: string
                          minLength: 3
                          description: Container name.
                        prefix:
                          description: Path prefix under which everything is stored.
                          type: string
                        endpoint:
                          description: Endpoint URL, if it is not Azure's default.
                          type: string
                          format: uri
                        secret:
                          description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                          type: string
                          minLength: 1
                        secretKeys:
                          description: The keys of that Secret, if they have other names.
                          type: object
                          properties:
                            account:
                              description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                              type: string
                              pattern: ^[\w.-]{1,253}$
                            key:
                              description: The key to read instead of AZURE_STORAGE_KEY.
                              type: string
                              pattern: ^[\w.-]{1,253}$
                      required:
                        - container
                    gcs:
                      description: Google Cloud Storage.
                      type: object
                      properties:
                        bucket:
                          type: string
                          minLength: 3
                          description: Bucket name.
                        prefix:
                          description: Path prefix under which everything is stored.
                          type: string
                        endpoint:
                          description: Endpoint URL, if it is not Google's default.
                          type: string
                          format: uri
                        secret:
                          description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                          type: string
                          minLength: 1
                        secretKeys:
                          description: The keys of that Secret, if they have other names.
                          type: object
                          properties:
                            credentials:
                              description: The key to read instead of credentials.json.
                              type: string
                              pattern: ^[\w.-]{1,253}$
                      required:
                        - bucket
                    claim:
                      description: A PersistentVolumeClaim, for trying out backups without object storage.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of an existing PVC in the same namespace.
                        prefix:
                          description: Path prefix under which everything is stored.
                          type: string
                      required:
                        - name
                  description: Backup destination.
                encryption:
                  description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                  type: object
                  properties:
                    secret:
                      type: string
                      minLength: 1
                      description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                        the first encrypts and all decrypt.
                  required:
                    - secret
                allowUnencryptedBackups:
                  description: Allows a bucket other than the cluster's without encryption. Anyone with read access to the
                    bucket can read the data.
                  type: boolean
                type:
                  description: 'Backup type, if the database has several. Its page names the default. A physical backup copies
                    the data files. A logical one is a dump: it restores more slowly, but also into other
                    versions. The type dump is a logical backup without PITR. A snapshot backup keeps the data
                    in CSI VolumeSnapshots, which "encryption" does not cover.'
                  type: string
                  enum:
                    - physical
                    - logical
                    - snapshot
                    - dump
                snapshotClassName:
                  description: The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver.
                  type: string
                  maxLength: 253
                  pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                incremental:
                  description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                    age. On by default, unless the bucket has such a rule or its rules cannot be read.
                  type: boolean
                keep:
                  description: "Retention of the cluster's backups at this destination: a count (7) or an age (30d). Older
                    backups are deleted once this one is complete. Only backups that set this field are ever
                    deleted. At the destination of a schedule, however it is spelt, a value that differs from
                    the schedule's applies only to this backup."
                  x-kubernetes-int-or-string: true
                extra:
                  description: Excludes this backup from the count in "keep". It is deleted once that many newer backups exist.
                  type: boolean
                schedule:
                  description: The entry of the cluster's backup.schedules that this backup counts for. Quorate sets it on the
                    Backups that it creates.
                  type: string
                  maxLength: 20
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
              required:
                - cluster
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete (stored and verified) or Failed (not retried). Ready, Reconciling, Stalled: a summary
                          for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                state:
                  description: State of the backup.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Complete
                    - Failed
                size:
                  description: Size read so far, or the total once complete, before compression.
                  type: string
                sizeBytes:
                  description: Size in bytes.
                  type: integer
                  format: int64
                storedBytes:
                  description: What this backup added to the destination, in bytes.
                  type: integer
                  format: int64
                location:
                  description: Directory of the backup at the destination.
                  type: string
                snapshots:
                  description: Names of its VolumeSnapshots.
                  type: array
                  items:
                    type: string
                clusterVersion:
                  description: Database version at the time of the backup.
                  type: string
                completedAt:
                  description: Completion time.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.cluster.kind
          description: Resource kind of the cluster.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: The cluster to back up.
        - name: State
          type: string
          jsonPath: .status.state
          description: State of the backup.
        - name: Size
          type: string
          jsonPath: .status.size
          description: Size of the backup.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/cassandras.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cassandras.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Cassandra
    listKind: CassandraList
    plural: cassandras
    singular: cassandra
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Cassandra cluster managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: Cassandra version, e.g. "5.0.9".
                  type: string
                  pattern: ^(4\.1|([5-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/cassandra
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: Number of members. They join or are decommissioned one at a time, streaming their share of the
                    data.
                  type: integer
                  minimum: 1
                  maximum: 50
                  format: int32
                racks:
                  minItems: 3
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        pattern: ^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$
                        description: Rack name in Cassandra.
                      nodeSelector:
                        description: "Node labels that select where this rack's members run, e.g. {topology.kubernetes.io/zone:
                          eu-1a}."
                        type: object
                        additionalProperties:
                          type: string
                    required:
                      - name
                  description: Racks to distribute the members over. Replicas of a row are placed in different racks. Racks can
                    only be enabled when the cluster is created. More can be added later.
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    log:
                      description: A second PVC for each member, for its commit log. Adding or removing it restarts the members one
                        at a time.
                      type: object
                      properties:
                        size:
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                        max:
                          description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                            StorageClass must allow volume expansion.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                          type: string
                          minLength: 1
                      required:
                        - size
                config:
                  description: "cassandra.yaml settings, e.g. {concurrent_writes: 64}. A change causes a rolling restart."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  default: {}
                  description: Password of the user "app", which can create keyspaces. It is published in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          superuser:
                            description: Gives it all rights in the whole cluster.
                            type: boolean
                          createDatabases:
                            description: Lets it create databases, as Django's test runner does.
                            type: boolean
                          memberOf:
                            description: Users and roles whose rights this user also has.
                            maxItems: 50
                            type: array
                            items:
                              type: string
                    required:
                      - namespace
                users:
                  description: Users in addition to "app". They have their grants, and the permissions that "app" gives them.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      grants:
                        description: Rights to all data of a keyspace, including what is created later. A grant that is removed is
                          revoked.
                        type: array
                        items:
                          type: object
                          properties:
                            database:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                              description: Name of the keyspace.
                            access:
                              type: string
                              enum:
                                - read
                                - readWrite
                              description: Whether the user can only read the data, or also change it.
                          required:
                            - database
                            - access
                      database:
                        description: The keyspace in its binding Secret. Defaults to the first that it owns, or else to that of its
                          first grant.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      superuser:
                        description: Gives it all rights in the whole cluster.
                        type: boolean
                      createDatabases:
                        description: Lets it create databases, as Django's test runner does.
                        type: boolean
                      memberOf:
                        description: Users and roles whose rights this user also has.
                        maxItems: 50
                        type: array
                        items:
                          type: string
                    required:
                      - name
                repairEvery:
                  default: 7d
                  description: Interval between repairs of each member, e.g. "7d". 0 disables scheduled repairs. Deleted rows
                    can reappear if repairs are further apart than gc_grace_seconds (ten days).
                  x-kubernetes-int-or-string: true
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                logging:
                  type: object
                  properties:
                    level:
                      description: The least severe messages that are logged. Defaults to info.
                      type: string
                      enum:
                        - error
                        - warn
                        - info
                        - debug
                    format:
                      description: With json, the server logs one JSON object per line. Defaults to text.
                      type: string
                      enum:
                        - text
                        - json
                  description: The server's log. A change causes a rolling restart.
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/databases.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Database
    listKind: DatabaseList
    plural: databases
    singular: database
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A database in a PostgreSQL, MySQL or MongoDB cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                        - Postgres
                        - Cluster
                        - MongoDB
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      description: Name of the cluster.
                      maxLength: 2048
                    namespace:
                      description: Namespace of the cluster. Defaults to that of this resource.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      maxLength: 2048
                  required:
                    - kind
                    - name
                  description: The cluster. One in another namespace must list this namespace in spec.tenants.
                name:
                  description: The name in the database. Defaults to that of this resource, with "_" for "-".
                  type: string
                  minLength: 1
                  maxLength: 249
                owner:
                  type: string
                  minLength: 1
                  maxLength: 63
                  description: "The owner, which gets all privileges: a User in this namespace, by its name in the database."
                characterSet:
                  description: Default character set of its new tables, e.g. utf8mb4.
                  type: string
                  pattern: ^[a-z0-9_]{1,64}$
                  maxLength: 2048
                collation:
                  description: Default collation of its new tables, e.g. utf8mb4_bin.
                  type: string
                  pattern: ^[a-z0-9_]{1,64}$
                  maxLength: 2048
                initSql:
                  description: SQL that runs once in this database, as its owner. Later changes have no effect.
                  type: array
                  items:
                    type: string
                    pattern: ^[^\0]+$
                    maxLength: 2048
                  maxItems: 682
                extensions:
                  description: Extensions to create in this database. The image must have them. Removing one from the list does
                    not drop it.
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                    maxLength: 2048
                  maxItems: 682
                locale:
                  description: Locale of this database. Defaults to the cluster's. It is fixed when the database is created.
                  type: object
                  properties:
                    provider:
                      default: libc
                      description: With libc, the image must have the locale. icu has every language, and needs PostgreSQL 15.
                      type: string
                      enum:
                        - libc
                        - icu
                    name:
                      type: string
                      pattern: ^[A-Za-z][A-Za-z0-9_.@-]{0,84}$
                      description: The locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu. The encoding is always UTF8.
                      maxLength: 2048
                  required:
                    - name
                deletionPolicy:
                  default: Retain
                  description: With Delete, deleting this resource deletes the data.
                  type: string
                  enum:
                    - Retain
                    - Delete
              required:
                - cluster
                - owner
            status:
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: waiting for the cluster. If it is in another namespace, its spec.tenants must list this one
                    lastTransitionTime: 1970-01-01T00:00:00Z
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Ready: the resource is applied in the cluster as specified."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When the condition was last written.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that it is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                observedGeneration:
                  description: The metadata.generation that it is based on.
                  type: integer
                  format: int64
                name:
                  description: The name in the database.
                  type: string
                allowedRights:
                  description: The rights that a User gets from "allow" in spec.tenants, or from another namespace's sharedWith.
                  type: array
                  items:
                    type: string
                binding:
                  description: A User's connection Secret, as the Service Binding Specification expects it.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Name of the cluster.
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether the cluster has it as specified.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: Why it is ready or not.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/etcdbackups.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdbackups.etcd.database.coreos.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: etcd.database.coreos.com
  scope: Namespaced
  names:
    kind: EtcdBackup
    listKind: EtcdBackupList
    plural: etcdbackups
    singular: etcdbackup
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1beta2
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: One-off or periodic backups of an etcd cluster, wherever it runs.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                s3:
                  description: Amazon S3 or S3-compatible object storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    awsSecret:
                      description: "Name of a Secret: credentials and config, in the format of the AWS CLI files. If unset, ambient
                        credentials are used."
                      type: string
                    endpoint:
                      description: Endpoint URL of S3-compatible object storage.
                      type: string
                    forcePathStyle:
                      description: "Use path-style addressing: the bucket is in the URL path, not in the host name."
                      type: boolean
                  required:
                    - path
                abs:
                  description: Azure Blob Storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    absSecret:
                      description: "Name of a Secret: storage-account, storage-key and, outside the public Azure cloud, cloud."
                      type: string
                    endpoint:
                      description: Endpoint URL, if it is not Azure's default.
                      type: string
                  required:
                    - path
                gcs:
                  description: Google Cloud Storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    gcpSecret:
                      description: "Name of a Secret: access-token or credentials.json. If unset, ambient credentials are used."
                      type: string
                    endpoint:
                      description: Endpoint URL, if it is not Google's default.
                      type: string
                  required:
                    - path
                oss:
                  description: Alibaba Cloud Object Storage Service.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    ossSecret:
                      description: "Name of a Secret: accessKeyID and accessKeySecret."
                      type: string
                    endpoint:
                      description: Endpoint URL of the region. Defaults to Hangzhou.
                      type: string
                  required:
                    - path
                etcdEndpoints:
                  minItems: 1
                  type: array
                  items:
                    type: string
                    minLength: 1
                  description: Client URLs of members of one cluster, e.g. "http://example-client:2379".
                storageType:
                  type: string
                  enum:
                    - S3
                    - ABS
                    - GCS
                    - OSS
                  description: Selects which of s3, abs, gcs and oss applies.
                clientTLSSecret:
                  description: Secret with the client TLS files etcd-client.crt, etcd-client.key and etcd-client-ca.crt.
                  type: string
                backupPolicy:
                  description: Backup interval and retention.
                  type: object
                  properties:
                    timeoutInSecond:
                      default: 0
                      description: Timeout of one attempt, in seconds. 0 means no timeout.
                      type: integer
                      minimum: 0
                      format: int64
                    backupIntervalInSecond:
                      default: 0
                      description: Interval between backups, in seconds. 0 takes a single backup now.
                      type: integer
                      minimum: 0
                      format: int64
                    maxBackups:
                      default: 0
                      description: Number of periodic backups to retain. 0 retains all.
                      type: integer
                      minimum: 0
                      format: int64
              required:
                - etcdEndpoints
                - storageType
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete (stored and read back) or Failed. Ready, Reconciling, Stalled: a summary for kstatus
                          and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                succeeded:
                  description: Whether the last backup succeeded.
                  type: boolean
                Reason:
                  description: Why the last backup failed.
                  type: string
                etcdVersion:
                  description: etcd version at the last backup.
                  type: string
                etcdRevision:
                  description: The last backup contains at least this revision.
                  type: integer
                  format: int64
                lastSuccessDate:
                  description: Completion time of the last successful backup.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Succeeded
          type: boolean
          jsonPath: .status.succeeded
          description: Whether the last backup succeeded.
        - name: Last
          type: date
          jsonPath: .status.lastSuccessDate
          description: Completion time of the last successful backup.
---
# Source: quorate/templates/crds/etcdclusters.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdclusters.etcd.database.coreos.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: etcd.database.coreos.com
  scope: Namespaced
  names:
    kind: EtcdCluster
    listKind: EtcdClusterList
    plural: etcdclusters
    singular: etcdcluster
    shortNames:
      - etcd
    categories:
      - quorate
  versions:
    - name: v1beta2
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: An etcd cluster managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                size:
                  type: integer
                  minimum: 1
                  maximum: 7
                  description: "Desired number of members, 1 to 7. Prefer an odd number: 3 tolerate one failure, 5 tolerate
                    two."
                  format: int32
                repository:
                  default: quay.io/coreos/etcd
                  description: Container image. Without a tag or digest, its tag is v<version>. With one, it must hold the
                    version in spec.version.
                  type: string
                version:
                  description: etcd version, e.g. "3.6.17".
                  type: string
                  pattern: ^v?[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                  required:
                    - host
                  description: A database whose data a new cluster copies once. It has no effect on an existing cluster.
                storage:
                  description: Settings for the PVCs created from pod.persistentVolumeClaimSpec.
                  type: object
                  properties:
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                config:
                  description: "etcd settings by flag name, e.g. {quota-backend-bytes: 8589934592}. A change causes a rolling
                    restart."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  description: Enables authentication. Clients log in as "root", with a password that is published in the Secret
                    <name>-app. Needs etcd 3.4 or later.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                TLS:
                  description: Enables TLS with certificates that you provide. To have certificates issued, use spec.tls.
                  type: object
                  properties:
                    static:
                      description: TLS Secrets, in the same namespace.
                      type: object
                      properties:
                        member:
                          description: TLS Secrets of the members.
                          type: object
                          properties:
                            peerSecret:
                              description: Secret for peer TLS, with peer.crt, peer.key and peer-ca.crt.
                              type: string
                              minLength: 1
                            serverSecret:
                              description: Secret for serving clients, with server.crt, server.key and server-ca.crt, the CA that verifies
                                client certificates.
                              type: string
                              minLength: 1
                        operatorSecret:
                          description: Secret that Quorate uses to connect to members, with etcd-client.crt, etcd-client.key and
                            etcd-client-ca.crt. Set it together with serverSecret.
                          type: string
                          minLength: 1
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app", "etcd_…", "app.kubernetes.io/managed-by",
                        "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                    etcdEnv:
                      description: Environment variables of the etcd container. ETCD_… variables apply where Quorate sets no flag.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    persistentVolumeClaimSpec:
                      description: Spec of each member's PVC. Defaults to 10Gi of the default StorageClass, unless spec.persistence
                        is false.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    busyboxImage:
                      description: Ignored, and accepted for compatibility. No init container is needed.
                      type: string
                    DNSTimeoutInSecond:
                      description: Ignored, and accepted for compatibility. etcd itself waits for its name to resolve.
                      type: integer
                      minimum: 0
                      format: int64
                    ClusterDomain:
                      description: DNS suffix of the member names, e.g. "cluster.local" for
                        <member>.<cluster>.<namespace>.svc.cluster.local.
                      type: string
                      pattern: ^[a-z0-9.-]*$
                  description: Settings of the member pods. A change causes a rolling update. Resources change without a restart
                    where Kubernetes supports in-place resize. With fewer than three members, no member is
                    taken down for a change, and the condition SpecApplied lists your options.
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnauthenticated:
                  description: Disables authentication. Any client that can reach the client port can read and delete all data.
                  type: boolean
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyClient:
                  description: The NetworkPolicy admits any pod to the client port, whatever other policies say.
                  type: boolean
                persistence:
                  description: "With false, the members have no PVCs: the data is lost with their pods."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
              required:
                - size
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem (DatabaseFull, DataCorrupt, NodeNotReady,
                          PodTerminating, ClaimPending, Unschedulable, ImagePull, DiskFull, ContainerFailing,
                          PodFailed, CertificateExpiring or CertificateMissing). SurvivesNodeLoss,
                          SurvivesZoneLoss: False names the node or zone whose loss would stop the cluster.
                          VersionSupported: False if the version is end of life. Returned: the cluster started
                          from the data of a deleted cluster of the same name. Blocked: Quorate cannot or will
                          not proceed (one of its own rules, or QuotaExceeded, AdmissionRefused,
                          WebhookFailed, SpecUnfit, Refused or Failing). Ready, Reconciling, Stalled: a
                          summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until all initial members respond, Failed while quorum is lost, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                reason:
                  description: Why the phase is Failed.
                  type: string
                controlPaused:
                  description: Whether spec.paused has paused reconciliation.
                  type: boolean
                size:
                  description: Number of voting members in etcd's member list.
                  type: integer
                  format: int64
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
                clientPort:
                  description: Client port.
                  type: integer
                  format: int64
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that respond and have quorum.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that do not respond or do not vote yet.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.size
          statusReplicasPath: .status.size
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Size
          type: integer
          jsonPath: .spec.size
          description: Desired number of members.
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that respond and have quorum.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Reason
          type: string
          jsonPath: .status.reason
          description: Reason for the failure.
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/etcdrestores.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestores.etcd.database.coreos.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: etcd.database.coreos.com
  scope: Namespaced
  names:
    kind: EtcdRestore
    listKind: EtcdRestoreList
    plural: etcdrestores
    singular: etcdrestore
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1beta2
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Replaces the data of an EtcdCluster with a snapshot.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                s3:
                  description: Amazon S3 or S3-compatible object storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    awsSecret:
                      description: "Name of a Secret: credentials and config, in the format of the AWS CLI files. If unset, ambient
                        credentials are used."
                      type: string
                    endpoint:
                      description: Endpoint URL of S3-compatible object storage.
                      type: string
                    forcePathStyle:
                      description: "Use path-style addressing: the bucket is in the URL path, not in the host name."
                      type: boolean
                  required:
                    - path
                abs:
                  description: Azure Blob Storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    absSecret:
                      description: "Name of a Secret: storage-account, storage-key and, outside the public Azure cloud, cloud."
                      type: string
                    endpoint:
                      description: Endpoint URL, if it is not Azure's default.
                      type: string
                  required:
                    - path
                gcs:
                  description: Google Cloud Storage.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    gcpSecret:
                      description: "Name of a Secret: access-token or credentials.json. If unset, ambient credentials are used."
                      type: string
                    endpoint:
                      description: Endpoint URL, if it is not Google's default.
                      type: string
                  required:
                    - path
                oss:
                  description: Alibaba Cloud Object Storage Service.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: Snapshot location, as <bucket or container>/<name>, e.g. "backups/etcd".
                    ossSecret:
                      description: "Name of a Secret: accessKeyID and accessKeySecret."
                      type: string
                    endpoint:
                      description: Endpoint URL of the region. Defaults to Hangzhou.
                      type: string
                  required:
                    - path
                etcdCluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the EtcdCluster, in the same namespace.
                  required:
                    - name
                  description: The EtcdCluster whose data is replaced.
                backupStorageType:
                  type: string
                  enum:
                    - S3
                    - ABS
                    - GCS
                    - OSS
                  description: Selects which of s3, abs, gcs and oss applies.
              required:
                - etcdCluster
                - backupStorageType
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete (the cluster serves the data of the snapshot). Ready, Reconciling, Stalled: a summary
                          for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                succeeded:
                  description: Whether the cluster is serving the restored data.
                  type: boolean
                reason:
                  description: Why the restore has not succeeded.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Succeeded
          type: boolean
          jsonPath: .status.succeeded
          description: Whether the cluster is serving the restored data.
---
# Source: quorate/templates/crds/kafkas.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: kafkas.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Kafka
    listKind: KafkaList
    plural: kafkas
    singular: kafka
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Kafka cluster in KRaft mode, managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: Kafka version, e.g. "4.4.0".
                  type: string
                  pattern: ^(3\.9|([4-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                featuresAfter:
                  default: 1d
                  description: How long all members must run a new version before its features are enabled, e.g. "1d". Until
                    then you can downgrade to the previous version.
                  x-kubernetes-int-or-string: true
                image:
                  default: docker.io/apache/kafka
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: Number of brokers. Without spec.controllers, each broker is also a controller, and up to five are
                    voters.
                  type: integer
                  minimum: 1
                  maximum: 50
                  format: int32
                controllers:
                  type: object
                  properties:
                    members:
                      default: 3
                      description: "Number of controllers: 1, 3 or 5. All are voters."
                      type: integer
                      minimum: 1
                      maximum: 5
                      format: int32
                    storage:
                      default:
                        size: 5Gi
                      description: The PVC of each controller.
                      type: object
                      properties:
                        size:
                          default: 5Gi
                          description: PVC size of each controller.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. Defaults to that of the brokers.
                          type: string
                          minLength: 1
                    pod:
                      description: Overrides fields of spec.pod for the controllers.
                      type: object
                      properties:
                        labels:
                          description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                          type: object
                          additionalProperties:
                            type: string
                        annotations:
                          description: Annotations added to each member pod.
                          type: object
                          additionalProperties:
                            type: string
                        nodeSelector:
                          description: Node selector of the member pods.
                          type: object
                          additionalProperties:
                            type: string
                        affinity:
                          description: Scheduling affinity of the member pods, as in a pod.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        antiAffinity:
                          description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                            different nodes and zones are only preferred.
                          type: boolean
                        tolerations:
                          description: Tolerations of the member pods, as in a pod.
                          type: array
                          items:
                            type: object
                            properties: {}
                            x-kubernetes-preserve-unknown-fields: true
                        topologySpreadConstraints:
                          description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                          type: array
                          items:
                            type: object
                            properties: {}
                            x-kubernetes-preserve-unknown-fields: true
                        priorityClassName:
                          description: The priority class of the member pods.
                          type: string
                        resources:
                          description: Requests and limits of each member, as in a container.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        env:
                          description: Environment variables of the members, as in a container.
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Name of the environment variable.
                            required:
                              - name
                            x-kubernetes-preserve-unknown-fields: true
                        securityContext:
                          description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        containerSecurityContext:
                          description: Security context of the database's container.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        imagePullSecrets:
                          description: Image pull Secrets, as in a pod.
                          type: array
                          items:
                            type: object
                            properties: {}
                            x-kubernetes-preserve-unknown-fields: true
                        serviceAccountName:
                          description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                          type: string
                          minLength: 1
                        automountServiceAccountToken:
                          description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                            false.
                          type: boolean
                        runtimeClassName:
                          description: RuntimeClass, as in a pod.
                          type: string
                          minLength: 1
                        schedulerName:
                          description: Scheduler, as in a pod.
                          type: string
                          minLength: 1
                        terminationGracePeriodSeconds:
                          description: How long a member may take to shut down before it is killed. The default depends on the database.
                          type: integer
                          minimum: 30
                          maximum: 86400
                          format: int32
                        sidecars:
                          description: More containers. They can mount the volume "data".
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Container name.
                              image:
                                type: string
                                minLength: 1
                                description: Container image.
                              env:
                                description: Environment variables.
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      description: Name of the environment variable.
                                  required:
                                    - name
                                  x-kubernetes-preserve-unknown-fields: true
                            required:
                              - name
                              - image
                            x-kubernetes-preserve-unknown-fields: true
                        initContainers:
                          description: Init containers. They run before those of a restore.
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Container name.
                              image:
                                type: string
                                minLength: 1
                                description: Container image.
                              env:
                                description: Environment variables.
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      description: Name of the environment variable.
                                  required:
                                    - name
                                  x-kubernetes-preserve-unknown-fields: true
                            required:
                              - name
                              - image
                            x-kubernetes-preserve-unknown-fields: true
                        volumes:
                          description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Volume name.
                            required:
                              - name
                            x-kubernetes-preserve-unknown-fields: true
                        volumeMounts:
                          description: More mounts of the database's container. Backup and restore containers get them too.
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Name of a volume.
                              mountPath:
                                type: string
                                minLength: 1
                                description: Path in the container.
                            required:
                              - name
                              - mountPath
                            x-kubernetes-preserve-unknown-fields: true
                  description: Dedicated controller pods. With them, spec.members counts brokers only. They can only be enabled
                    when the cluster is created.
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                moveRate:
                  default: 50Mi
                  description: Throttle for partition reassignment, in bytes per second that each member sends and receives. "0"
                    pauses reassignment.
                  type: string
                  pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                config:
                  description: "server.properties settings, e.g. {log.retention.hours: 24}. A change causes a rolling restart."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                externalAccess:
                  description: Exposes each member outside the Kubernetes cluster through its own Service. Requires spec.users,
                    because external clients must authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: "Service type: a load balancer or a node port for each member."
                    host:
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      description: Host name for external clients. With NodePort, a name or address of the nodes. With LoadBalancer,
                        each member gets a subdomain of it, e.g. shop-1.db.example.com.
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer from your cloud
                        provider.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                    - host
                listeners:
                  maxItems: 10
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        pattern: ^[a-z0-9]{1,11}$
                        description: Clients bootstrap from the Service <name>-<this name>-bootstrap.
                      port:
                        type: integer
                        minimum: 1024
                        maximum: 65535
                        description: The port of its Services.
                        format: int32
                      type:
                        default: Internal
                        description: With NodePort or LoadBalancer, each broker also gets a Service of that type.
                        type: string
                        enum:
                          - Internal
                          - NodePort
                          - LoadBalancer
                      tls:
                        type: boolean
                        description: Whether connections are encrypted. Requires spec.tls.
                      authentication:
                        type: string
                        enum:
                          - none
                          - scram-sha-512
                          - tls
                        description: "How clients log in: not at all, with a password, or with a client certificate."
                      host:
                        description: Required with NodePort and LoadBalancer. With NodePort, a name or address of the nodes. With
                          LoadBalancer, the bootstrap name, and each broker gets a subdomain of it.
                        type: string
                        maxLength: 200
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      nodePort:
                        description: "With NodePort: the node port of the bootstrap Service. If unset, Kubernetes chooses one."
                        type: integer
                        minimum: 1
                        maximum: 65535
                        format: int32
                      brokers:
                        description: Fixed external addresses. Each broker takes one, and a replacement takes that of its predecessor.
                        maxItems: 50
                        type: array
                        items:
                          type: object
                          properties:
                            nodePort:
                              description: "With NodePort: the node port. If unset, Kubernetes chooses one."
                              type: integer
                              minimum: 1
                              maximum: 65535
                              format: int32
                            advertisedHost:
                              description: The host that the broker advertises, in place of the default.
                              type: string
                              maxLength: 200
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            advertisedPort:
                              description: The port that the broker advertises, e.g. behind a NAT.
                              type: integer
                              minimum: 1
                              maximum: 65535
                              format: int32
                      annotations:
                        description: "With NodePort or LoadBalancer: annotations for its Services."
                        type: object
                        additionalProperties:
                          type: string
                      clients:
                        description: Who may reach it, as "from" in a NetworkPolicy. Requires spec.networkPolicy, and defaults to its
                          clients.
                        type: array
                        items:
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                    required:
                      - name
                      - port
                      - tls
                      - authentication
                  description: Listeners in addition to those of spec.tls, spec.users and spec.externalAccess.
                anonymous:
                  type: object
                  properties:
                    reads:
                      description: Topics that the user can read. "shop*" matches all names that start with "shop".
                      type: array
                      items:
                        type: string
                        pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    writes:
                      description: Topics that the user can write to and create. "shop*" matches all names that start with "shop".
                      type: array
                      items:
                        type: string
                        pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    manageTopics:
                      description: Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.
                      type: boolean
                    monitoring:
                      description: Lets it read the statistics and the sessions of the whole cluster.
                      type: boolean
                    groups:
                      description: Their consumer groups and transactional IDs. Defaults to none.
                      type: array
                      items:
                        type: string
                        pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                  description: 'With spec.users: the rights of the clients of all listeners that have "authentication: none".'
                topics:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Topic name.
                      partitions:
                        default: 1
                        description: Number of partitions. It can be increased, but not decreased.
                        type: integer
                        minimum: 1
                        maximum: 10000
                        format: int32
                      copies:
                        description: Replication factor at topic creation. Defaults to 3, or to the number of members if that is
                          lower.
                        type: integer
                        minimum: 1
                        format: int64
                      replicationFactor:
                        description: Replication factor. A change reassigns the partitions. If unset, an existing topic keeps its own.
                        type: integer
                        minimum: 1
                        format: int64
                      config:
                        description: "Topic configuration, e.g. {retention.ms: 86400000}."
                        type: object
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                    required:
                      - name
                  description: Topics to create and reconcile. Removing a topic from the list deletes neither the topic nor its
                    messages.
                password:
                  description: Password of the user "app", if spec.users is set. It is published in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxTopics:
                        description: How many Topic resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 10000
                        format: int32
                      maxPartitions:
                        description: The most partitions of one Topic. Defaults to 100.
                        type: integer
                        minimum: 1
                        format: int64
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          superuser:
                            description: Gives it all rights in the whole cluster.
                            type: boolean
                          monitoring:
                            description: Lets it read the statistics and the sessions of the whole cluster.
                            type: boolean
                          manageTopics:
                            description: Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.
                            type: boolean
                          acls:
                            description: Kafka's own ACLs.
                            maxItems: 100
                            type: array
                            items:
                              type: object
                              properties:
                                operation:
                                  type: string
                                  enum:
                                    - All
                                    - Read
                                    - Write
                                    - Create
                                    - Delete
                                    - Alter
                                    - Describe
                                    - AlterConfigs
                                    - DescribeConfigs
                                  description: The operation that is allowed.
                                resource:
                                  type: string
                                  enum:
                                    - Topic
                                    - Group
                                    - TransactionalId
                                    - Cluster
                                  description: The type of the resource.
                                name:
                                  description: Its name, with an optional trailing "*". Defaults to all.
                                  type: string
                                  pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                              required:
                                - operation
                                - resource
                          reads:
                            description: Topics that the user can read. "shop*" matches all names that start with "shop".
                            type: array
                            items:
                              type: string
                              pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                          writes:
                            description: Topics that the user can write to and create. "shop*" matches all names that start with "shop".
                            type: array
                            items:
                              type: string
                              pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                          groups:
                            description: The user's consumer groups and transactional IDs. Defaults to those that start with the user
                              name. "shop*" matches all names that start with "shop".
                            type: array
                            items:
                              type: string
                              pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      limits:
                        description: Limits for each User of the tenant. A User may set lower ones.
                        type: object
                        properties:
                          quotas:
                            description: Kafka throttles the user beyond these rates.
                            type: object
                            properties:
                              producer_byte_rate:
                                description: Bytes per second that it can write to each broker.
                                type: integer
                                minimum: 1
                                format: int64
                              consumer_byte_rate:
                                description: Bytes per second that it can read from each broker.
                                type: integer
                                minimum: 1
                                format: int64
                              request_percentage:
                                description: Its share of each broker's threads, in percent of one thread.
                                type: integer
                                minimum: 1
                                format: int64
                              controller_mutation_rate:
                                description: Partitions per second that it can create or delete.
                                type: integer
                                minimum: 1
                                format: int64
                    required:
                      - namespace
                users:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      superuser:
                        description: Gives it all rights in the whole cluster.
                        type: boolean
                      monitoring:
                        description: Lets it read the statistics and the sessions of the whole cluster.
                        type: boolean
                      manageTopics:
                        description: Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.
                        type: boolean
                      acls:
                        description: Kafka's own ACLs.
                        maxItems: 100
                        type: array
                        items:
                          type: object
                          properties:
                            operation:
                              type: string
                              enum:
                                - All
                                - Read
                                - Write
                                - Create
                                - Delete
                                - Alter
                                - Describe
                                - AlterConfigs
                                - DescribeConfigs
                              description: The operation that is allowed.
                            resource:
                              type: string
                              enum:
                                - Topic
                                - Group
                                - TransactionalId
                                - Cluster
                              description: The type of the resource.
                            name:
                              description: Its name, with an optional trailing "*". Defaults to all.
                              type: string
                              pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                          required:
                            - operation
                            - resource
                      clientCertificate:
                        description: It can also log in with the certificate CN=user:NAME. With Quorate's own CA, its binding Secret
                          has one.
                        type: boolean
                      reads:
                        description: Topics that the user can read. "shop*" matches all names that start with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      writes:
                        description: Topics that the user can write to and create. "shop*" matches all names that start with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      groups:
                        description: The user's consumer groups and transactional IDs. Defaults to those that start with the user
                          name. "shop*" matches all names that start with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      quotas:
                        description: Kafka throttles the user beyond these rates.
                        type: object
                        properties:
                          producer_byte_rate:
                            description: Bytes per second that it can write to each broker.
                            type: integer
                            minimum: 1
                            format: int64
                          consumer_byte_rate:
                            description: Bytes per second that it can read from each broker.
                            type: integer
                            minimum: 1
                            format: int64
                          request_percentage:
                            description: Its share of each broker's threads, in percent of one thread.
                            type: integer
                            minimum: 1
                            format: int64
                          controller_mutation_rate:
                            description: Partitions per second that it can create or delete.
                            type: integer
                            minimum: 1
                            format: int64
                    required:
                      - name
                  description: Users in addition to "app", which has all permissions. Setting this field, even to an empty list,
                    makes all clients authenticate with a password. Requires spec.tls.
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                  required:
                    - host
                  description: A database whose data a new cluster copies once. It has no effect on an existing cluster.
                logging:
                  type: object
                  properties:
                    level:
                      description: The least severe messages that are logged. Defaults to info.
                      type: string
                      enum:
                        - error
                        - warn
                        - info
                        - debug
                    format:
                      description: With json, the server logs one JSON object per line. Defaults to text.
                      type: string
                      enum:
                        - text
                        - json
                  description: The server's log. A change causes a rolling restart.
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnauthenticated:
                  description: Disables authentication. Any client that can reach the client port can read and delete all data.
                  type: boolean
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/mongodbs.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mongodbs.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: MongoDB
    listKind: MongoDBList
    plural: mongodbs
    singular: mongodb
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A MongoDB replica set managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: MongoDB version, e.g. "8.0.38". The minimum is 4.4.2.
                  type: string
                  pattern: ^(4\.4\.([2-9]|[1-9][0-9]+)|([5-9]|[1-9][0-9]+)\.[0-9]+\.[0-9]+)([-+.][0-9A-Za-z.+-]+)?$
                featureCompatibilityVersion:
                  description: Pins the feature compatibility version (FCV), e.g. "7.0", so that you can downgrade to that
                    version. If unset, the FCV is raised as soon as all members run a newer version.
                  type: string
                  pattern: ^[0-9]+\.[0-9]+$
                image:
                  default: docker.io/library/mongo
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: Number of members. 3 tolerate one failure, 5 tolerate two. At most 7 vote.
                  type: integer
                  minimum: 1
                  maximum: 50
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                config:
                  description: "mongod.conf settings, e.g. {operationProfiling: {mode: slowOp}}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  default: {}
                  description: Password of the user "app", which owns the database "app". It is published in the Secret
                    <name>-app.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                    secretKey:
                      description: The key of that Secret, in place of "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                allowUnauthenticated:
                  description: "Turns access control off, with security.transitionToAuth: any client can read and delete all
                    data. A change restarts the members."
                  type: boolean
                primaryService:
                  description: Adds the Service <name>-primary, for clients that do not discover the replica set. An adopted
                    Service needs it. A change restarts the members.
                  type: boolean
                users:
                  description: Users in addition to "app". They authenticate against the database "app" and can write to the
                    databases they own.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      grants:
                        description: Rights to all data of a database, including what is created later. A grant that is removed is
                          revoked.
                        type: array
                        items:
                          type: object
                          properties:
                            database:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                              description: Name of the database.
                            access:
                              type: string
                              enum:
                                - read
                                - readWrite
                              description: Whether the user can only read the data, or also change it.
                          required:
                            - database
                            - access
                      database:
                        description: The database in its binding Secret. Defaults to the first that it owns, or else to that of its
                          first grant.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      superuser:
                        description: Gives it all rights in the whole cluster.
                        type: boolean
                      replication:
                        description: Lets it read the changes of all databases, as Debezium does.
                        type: boolean
                      monitoring:
                        description: Lets it read the statistics and the sessions of the whole cluster.
                        type: boolean
                      roles:
                        description: MongoDB's built-in roles, or roles that you have created.
                        maxItems: 50
                        type: array
                        items:
                          type: object
                          properties:
                            role:
                              type: string
                              pattern: ^[A-Za-z][\w-]{0,62}$
                              description: Name of the role, e.g. dbAdmin.
                            database:
                              description: The database of the role. Defaults to admin.
                              type: string
                              pattern: ^[\w-]{1,63}$
                          required:
                            - role
                      authSource:
                        description: The database in which it logs in. Defaults to app. With any other than app or admin, it can have
                          rights only on that database.
                        type: string
                        pattern: ^[\w-]{1,63}$
                    required:
                      - name
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxDatabases:
                        description: How many Database resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxRestores:
                        description: How many restores of its databases and tables it may run at once. Each starts a scratch cluster
                          of one member in this namespace. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 10
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          superuser:
                            description: Gives it all rights in the whole cluster.
                            type: boolean
                          replication:
                            description: Lets it read the changes of all databases, as Debezium does.
                            type: boolean
                          monitoring:
                            description: Lets it read the statistics and the sessions of the whole cluster.
                            type: boolean
                          roles:
                            description: MongoDB's built-in roles, or roles that you have created.
                            maxItems: 50
                            type: array
                            items:
                              type: object
                              properties:
                                role:
                                  type: string
                                  pattern: ^[A-Za-z][\w-]{0,62}$
                                  description: Name of the role, e.g. dbAdmin.
                                database:
                                  description: The database of the role. Defaults to admin.
                                  type: string
                                  pattern: ^[\w-]{1,63}$
                              required:
                                - role
                          authSource:
                            description: The database in which it logs in. Defaults to app. With any other than app or admin, it can have
                              rights only on that database.
                            type: string
                            pattern: ^[\w-]{1,63}$
                    required:
                      - namespace
                databases:
                  description: Databases in addition to "app". Removing one from the list does not drop it.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Database name.
                      owner:
                        default: app
                        description: User with all privileges on the database.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                    required:
                      - name
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                          type:
                            description: Defaults to backup.type.
                            type: string
                            enum:
                              - physical
                              - logical
                              - snapshot
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                    continuous:
                      description: Archives every write within seconds. This enables point-in-time recovery (PITR) with a Restore's
                        "at". On by default if backups are scheduled, and go to a bucket.
                      type: boolean
                    type:
                      description: 'Backup type, if the database has several. Its page names the default. A physical backup copies
                        the data files. A logical one is a dump: it restores more slowly, but also into other
                        versions. The type dump is a logical backup without PITR. A snapshot backup keeps the
                        data in CSI VolumeSnapshots, which "encryption" does not cover.'
                      type: string
                      enum:
                        - physical
                        - logical
                        - snapshot
                    snapshotClassName:
                      description: The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                    username:
                      description: The user, in place of the entry of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 256
                    secretKey:
                      description: The entry of the Secret that has the password. Defaults to "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                    adopt:
                      type: object
                      properties:
                        workloads:
                          minItems: 1
                          maxItems: 10
                          type: array
                          items:
                            type: string
                            pattern: ^(statefulset|deployment)\/[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The source, and then its replicas' workloads. They are scaled to zero after the promotion.
                        services:
                          minItems: 1
                          maxItems: 20
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The clients' Services. They lead to this cluster's primary after the promotion.
                        method:
                          description: online, the default, replicates while the source serves. dump copies during the pause. It is
                            fixed when the cluster is created.
                          type: string
                          enum:
                            - online
                            - dump
                        cutover:
                          description: auto, the default, promotes once, as soon as the cluster is ready and its maintenance window is
                            open. manual waits for "quorate promote".
                          type: string
                          enum:
                            - auto
                            - manual
                        maxPause:
                          description: After a pause of this length the promotion fails, and the source is reopened. Defaults to 2m
                            online, and 1h for a dump.
                          type: string
                          pattern: ^[1-9][0-9]{0,3}[smh]$
                        restartSource:
                          description: Allows one restart of the source, if replication needs other settings.
                          type: boolean
                        ignoredNetworkPolicies:
                          description: NetworkPolicies, as NAMESPACE/NAME, that the check of the clients' routes leaves out, e.g.
                            because their pods are no clients.
                          maxItems: 100
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}$
                      required:
                        - workloads
                        - services
                      description: Fences the source, and moves its clients. Each object named here needs the label
                        quorate.io/adopt-into=ENGINE.NAME of this cluster.
                  required:
                    - host
                  description: A database whose data a new cluster copies once. It has no effect on an existing cluster.
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                    advertise:
                      description: Members advertise their external addresses, so that a driver outside Kubernetes finds all of
                        them. Requires spec.tls, and a DNS name in host.
                      type: boolean
                  required:
                    - type
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/mysqlbackups.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlbackups.mysql.oracle.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: mysql.oracle.com
  scope: Namespaced
  names:
    kind: Backup
    listKind: BackupList
    plural: mysqlbackups
    singular: mysqlbackup
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A backup of selected databases of a MySQL cluster. It runs once, when the resource is created.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                  description: The Cluster to back up, in the same namespace.
                executor:
                  type: object
                  properties:
                    mysqldump:
                      type: object
                      properties:
                        databases:
                          minItems: 1
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                description: Database name.
                            required:
                              - name
                          description: Databases to back up.
                      required:
                        - databases
                      description: Options for mysqldump, the only supported executor.
                  required:
                    - mysqldump
                  description: What to back up.
                storageProvider:
                  type: object
                  properties:
                    s3:
                      type: object
                      properties:
                        region:
                          description: Bucket region. Defaults to us-east-1.
                          type: string
                        endpoint:
                          description: Host name or URL of the object storage, if it is not Amazon S3.
                          type: string
                        bucket:
                          type: string
                          minLength: 3
                          description: Bucket name.
                        forcePathStyle:
                          description: "Use path-style addressing: the bucket is in the URL path, not in the host name."
                          type: boolean
                        credentialsSecret:
                          description: Secret with the keys accessKey and secretKey. If unset, ambient credentials are used.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of the referenced object.
                          required:
                            - name
                      required:
                        - bucket
                      description: Amazon S3 or S3-compatible object storage.
                  required:
                    - s3
                  description: Backup destination.
                scheduledMember:
                  description: Set by the archived operator when it started the operation. Quorate ignores resources that have
                    it.
                  type: string
              required:
                - cluster
                - executor
                - storageProvider
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Scheduled, Running, Complete (stored and verified) or Failed. Ready, Reconciling, Stalled: a
                          summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                outcome:
                  description: Result of the backup.
                  type: object
                  properties:
                    location:
                      description: Name of the backup file in the bucket.
                      type: string
                timeStarted:
                  description: Start time.
                  type: string
                timeCompleted:
                  description: Completion time.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Source cluster.
        - name: Location
          type: string
          jsonPath: .status.outcome.location
          description: Name of the backup file, once complete.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/mysqlbackupschedules.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlbackupschedules.mysql.oracle.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: mysql.oracle.com
  scope: Namespaced
  names:
    kind: BackupSchedule
    listKind: BackupScheduleList
    plural: mysqlbackupschedules
    singular: mysqlbackupschedule
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Creates scheduled backups of selected databases of a MySQL cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                schedule:
                  type: string
                  description: Backup schedule in cron format, in UTC.
                backupTemplate:
                  type: object
                  properties:
                    cluster:
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the referenced object.
                      required:
                        - name
                      description: The Cluster to back up, in the same namespace.
                    executor:
                      type: object
                      properties:
                        mysqldump:
                          type: object
                          properties:
                            databases:
                              minItems: 1
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    description: Database name.
                                required:
                                  - name
                              description: Databases to back up.
                          required:
                            - databases
                          description: Options for mysqldump, the only supported executor.
                      required:
                        - mysqldump
                      description: What to back up.
                    storageProvider:
                      type: object
                      properties:
                        s3:
                          type: object
                          properties:
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Host name or URL of the object storage, if it is not Amazon S3.
                              type: string
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name."
                              type: boolean
                            credentialsSecret:
                              description: Secret with the keys accessKey and secretKey. If unset, ambient credentials are used.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the referenced object.
                              required:
                                - name
                          required:
                            - bucket
                          description: Amazon S3 or S3-compatible object storage.
                      required:
                        - s3
                      description: Backup destination.
                    scheduledMember:
                      description: Set by the archived operator when it started the operation. Quorate ignores resources that have
                        it.
                      type: string
                  required:
                    - cluster
                    - executor
                    - storageProvider
                  description: The spec of each Backup.
              required:
                - schedule
                - backupTemplate
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "BackedUp: the result of the last Backup. Ready, Reconciling, Stalled: a summary for kstatus and
                          Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                lastBackup:
                  description: Scheduled time of the last Backup created.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Schedule
          type: string
          jsonPath: .spec.schedule
          description: Backup schedule.
        - name: Last
          type: date
          jsonPath: .status.lastBackup
          description: Scheduled time of the last Backup created.
---
# Source: quorate/templates/crds/mysqlclusters.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlclusters.mysql.oracle.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: mysql.oracle.com
  scope: Namespaced
  names:
    kind: Cluster
    listKind: ClusterList
    plural: mysqlclusters
    singular: mysqlcluster
    shortNames:
      - mysql
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A MySQL Group Replication cluster managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                members:
                  default: 3
                  description: Number of members, one of which is the primary. 3 tolerate one failure, 5 tolerate two.
                  type: integer
                  minimum: 1
                  maximum: 9
                  format: int32
                version:
                  description: MySQL version, e.g. "8.4.11".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                repository:
                  default: docker.io/library/mysql
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                imagePullSecret:
                  description: Image pull Secrets.
                  type: array
                  items:
                    type: object
                    properties: {}
                    x-kubernetes-preserve-unknown-fields: true
                baseServerId:
                  default: 1000
                  description: Each member's server_id is this value plus the member's ordinal.
                  type: integer
                  minimum: 1
                  maximum: 4294967286
                  format: int64
                multiMaster:
                  description: "Multi-primary mode: every member accepts writes. If two transactions change the same row
                    concurrently, one is rolled back."
                  type: boolean
                hostNetwork:
                  description: Runs the members in the host network. Each then needs its own node, with port 3306 free.
                  type: boolean
                nodeSelector:
                  description: Node selector of the member pods.
                  type: object
                  additionalProperties:
                    type: string
                affinity:
                  description: Scheduling affinity of the member pods, as in a pod.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                tolerations:
                  description: Tolerations of the member pods, as in a pod.
                  type: array
                  items:
                    type: object
                    properties: {}
                    x-kubernetes-preserve-unknown-fields: true
                securityContext:
                  description: Security context of the member pods, as in a pod.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                volumeClaimTemplate:
                  default:
                    spec:
                      resources:
                        requests:
                          storage: 10Gi
                  description: Template for each member's PVC. The data survives the loss of the pod.
                  type: object
                  properties:
                    spec:
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                    - spec
                  x-kubernetes-preserve-unknown-fields: true
                backupVolumeClaimTemplate:
                  description: Ignored, and accepted for compatibility. Backups need no volume.
                  type: object
                  properties:
                    spec:
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                    - spec
                  x-kubernetes-preserve-unknown-fields: true
                rootPasswordSecret:
                  description: Secret with the root password in the key "password". If unset, a password is generated and
                    published in the Secret <name>-app.
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                    secretKey:
                      description: The key of that Secret, in place of "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                  required:
                    - name
                config:
                  description: ConfigMap with MySQL settings in the key "my.cnf". Changes are applied online, or by restarts
                    where MySQL requires them. Switching to another ConfigMap restarts the members.
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                innodbOnly:
                  description: Refuses to create MyISAM, ARCHIVE and BLACKHOLE tables, also temporary ones. Group Replication
                    rejects writes to them.
                  type: boolean
                convertToInnodb:
                  description: Creates an InnoDB table, with a warning, where a statement asks for MyISAM, ARCHIVE or BLACKHOLE.
                    It takes NO_ENGINE_SUBSTITUTION out of the default sql_mode. Group Replication rejects
                    writes to non-InnoDB tables.
                  type: boolean
                sslSecret:
                  description: "Secret with the TLS certificate of all members: ca.crt, tls.crt and tls.key. Unlike tls, it
                    admits plaintext clients too."
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                resources:
                  description: Compute resources of the members.
                  type: object
                  properties:
                    server:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    agent:
                      description: Ignored, and accepted for compatibility. There is no agent.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                users:
                  description: Users in addition to "root". A user removed from the list can no longer log in. Its data is kept.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 32
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      grants:
                        description: Rights to all data of a database, including what is created later. A grant that is removed is
                          revoked.
                        type: array
                        items:
                          type: object
                          properties:
                            database:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                              description: Name of the database.
                            access:
                              type: string
                              enum:
                                - read
                                - readWrite
                              description: Whether the user can only read the data, or also change it.
                          required:
                            - database
                            - access
                      database:
                        description: The database in its binding Secret. Defaults to the first that it owns, or else to that of its
                          first grant.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      superuser:
                        description: Gives it all rights in the whole cluster.
                        type: boolean
                      replication:
                        description: Lets it read the changes of all databases, as Debezium does.
                        type: boolean
                      monitoring:
                        description: Lets it read the statistics and the sessions of the whole cluster.
                        type: boolean
                      connectionLimit:
                        description: Maximum connections of the user to each member.
                        type: integer
                        minimum: 1
                        maximum: 100000
                        format: int32
                      memberOf:
                        description: Users and roles whose rights this user also has.
                        maxItems: 50
                        type: array
                        items:
                          type: string
                      actsAs:
                        description: Another user, whose databases and objects it shares. Either login can then run the migrations.
                        type: string
                      privileges:
                        description: MySQL's own privileges.
                        maxItems: 50
                        type: array
                        items:
                          type: object
                          properties:
                            privilege:
                              type: string
                              description: As in GRANT, e.g. ALL, RELOAD or CREATE VIEW.
                            database:
                              description: The database, which need not exist. "test_*" matches all names that start with "test_". Without
                                it, the privilege is global.
                              type: string
                              pattern: ^[\w-]{1,63}\*?$
                          required:
                            - privilege
                      generatedPrimaryKeys:
                        description: Whether a table that it creates without a primary key gets an invisible one. Defaults to the
                          setting sql_generate_invisible_primary_key of the cluster, which is on.
                        type: string
                        enum:
                          - Enabled
                          - Disabled
                    required:
                      - name
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxDatabases:
                        description: How many Database resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxRestores:
                        description: How many restores of its databases and tables it may run at once. Each starts a scratch cluster
                          of one member in this namespace. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 10
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          superuser:
                            description: Gives it all rights in the whole cluster.
                            type: boolean
                          replication:
                            description: Lets it read the changes of all databases, as Debezium does.
                            type: boolean
                          monitoring:
                            description: Lets it read the statistics and the sessions of the whole cluster.
                            type: boolean
                          memberOf:
                            description: Users and roles whose rights this user also has.
                            maxItems: 50
                            type: array
                            items:
                              type: string
                          privileges:
                            description: MySQL's own privileges.
                            maxItems: 50
                            type: array
                            items:
                              type: object
                              properties:
                                privilege:
                                  type: string
                                  description: As in GRANT, e.g. ALL, RELOAD or CREATE VIEW.
                                database:
                                  description: The database, which need not exist. "test_*" matches all names that start with "test_". Without
                                    it, the privilege is global.
                                  type: string
                                  pattern: ^[\w-]{1,63}\*?$
                              required:
                                - privilege
                      limits:
                        description: Limits for each User of the tenant. A User may set lower ones.
                        type: object
                        properties:
                          connectionLimit:
                            description: Maximum connections of the user to each member.
                            type: integer
                            minimum: 1
                            maximum: 100000
                            format: int32
                    required:
                      - namespace
                databases:
                  description: Databases to create. Removing one from the list does not drop it.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Database name.
                      owner:
                        default: root
                        description: User with all privileges on the database.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      characterSet:
                        description: Default character set of its new tables, e.g. utf8mb4.
                        type: string
                        pattern: ^[a-z0-9_]{1,64}$
                      collation:
                        description: Default collation of its new tables, e.g. utf8mb4_bin.
                        type: string
                        pattern: ^[a-z0-9_]{1,64}$
                      initSql:
                        description: SQL that runs once in this database, as its owner. After an error it goes on with the entry that
                          has failed.
                        type: array
                        items:
                          type: string
                          pattern: ^[^\0]+$
                      initSqlFrom:
                        description: More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.
                        maxItems: 20
                        type: array
                        items:
                          type: object
                          properties:
                            secret:
                              description: A Secret in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            configMap:
                              description: A ConfigMap in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              type: string
                              pattern: ^[\w.-]{1,253}$
                              description: The key with the SQL.
                          required:
                            - key
                      initSqlAsSuperuser:
                        description: Runs the init SQL as the built-in superuser, and not as the database's owner.
                        type: boolean
                    required:
                      - name
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                    tlsMode:
                      description: "With tls: verify-full (the default) checks the CA and the host name, verify-ca only the CA, and
                        require neither."
                      type: string
                      enum:
                        - verify-full
                        - verify-ca
                        - require
                    standby:
                      description: The source is another cluster of Quorate, and the two can switch roles. Otherwise this is a
                        migration.
                      type: boolean
                    archive:
                      type: object
                      properties:
                        to:
                          type: object
                          properties:
                            s3:
                              description: Amazon S3 or S3-compatible object storage.
                              type: object
                              properties:
                                bucket:
                                  type: string
                                  minLength: 3
                                  description: Bucket name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                region:
                                  description: Bucket region. Defaults to us-east-1.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Amazon S3.
                                  type: string
                                  format: uri
                                forcePathStyle:
                                  description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                    S3-compatible services require it."
                                  type: boolean
                                secret:
                                  description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    accessKeyId:
                                      description: The key to read instead of AWS_ACCESS_KEY_ID.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                                    secretAccessKey:
                                      description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - bucket
                            azure:
                              description: Azure Blob Storage.
                              type: object
                              properties:
                                container:
                                  type: string
                                  minLength: 3
                                  description: Container name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Azure's default.
                                  type: string
                                  format: uri
                                secret:
                                  description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    account:
                                      description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                                    key:
                                      description: The key to read instead of AZURE_STORAGE_KEY.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - container
                            gcs:
                              description: Google Cloud Storage.
                              type: object
                              properties:
                                bucket:
                                  type: string
                                  minLength: 3
                                  description: Bucket name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Google's default.
                                  type: string
                                  format: uri
                                secret:
                                  description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    credentials:
                                      description: The key to read instead of credentials.json.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - bucket
                            claim:
                              description: A PersistentVolumeClaim, for trying out backups without object storage.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of an existing PVC in the same namespace.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                              required:
                                - name
                          description: Backup destination.
                        encryption:
                          description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                          type: object
                          properties:
                            secret:
                              type: string
                              minLength: 1
                              description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                                the first encrypts and all decrypt.
                          required:
                            - secret
                        cluster:
                          type: string
                          pattern: ^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$
                          description: The source cluster, as NAMESPACE/NAME.
                      required:
                        - to
                        - cluster
                      description: The source's backups and archived log, for a standby that cannot connect to the source.
                    username:
                      description: The user, in place of the entry of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 256
                    secretKey:
                      description: The entry of the Secret that has the password. Defaults to "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                    adopt:
                      type: object
                      properties:
                        workloads:
                          minItems: 1
                          maxItems: 10
                          type: array
                          items:
                            type: string
                            pattern: ^(statefulset|deployment)\/[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The source, and then its replicas' workloads. They are scaled to zero after the promotion.
                        services:
                          minItems: 1
                          maxItems: 20
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The clients' Services. They lead to this cluster's primary after the promotion.
                        method:
                          description: online, the default, replicates while the source serves. dump copies during the pause. It is
                            fixed when the cluster is created.
                          type: string
                          enum:
                            - online
                            - dump
                        cutover:
                          description: auto, the default, promotes once, as soon as the cluster is ready and its maintenance window is
                            open. manual waits for "quorate promote".
                          type: string
                          enum:
                            - auto
                            - manual
                        maxPause:
                          description: After a pause of this length the promotion fails, and the source is reopened. Defaults to 2m
                            online, and 1h for a dump.
                          type: string
                          pattern: ^[1-9][0-9]{0,3}[smh]$
                        restartSource:
                          description: Allows one restart of the source, if replication needs other settings.
                          type: boolean
                        ignoredNetworkPolicies:
                          description: NetworkPolicies, as NAMESPACE/NAME, that the check of the clients' routes leaves out, e.g.
                            because their pods are no clients.
                          maxItems: 100
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}$
                      required:
                        - workloads
                        - services
                      description: Fences the source, and moves its clients. Each object named here needs the label
                        quorate.io/adopt-into=ENGINE.NAME of this cluster.
                  description: A database that a new cluster copies and then follows, read-only, until "quorate promote".
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                          type:
                            description: Defaults to backup.type.
                            type: string
                            enum:
                              - physical
                              - logical
                              - snapshot
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                    continuous:
                      description: Archives every write within seconds. This enables point-in-time recovery (PITR) with a Restore's
                        "at". On by default if backups are scheduled, and go to a bucket.
                      type: boolean
                    type:
                      description: 'Backup type, if the database has several. Its page names the default. A physical backup copies
                        the data files. A logical one is a dump: it restores more slowly, but also into other
                        versions. The type dump is a logical backup without PITR. A snapshot backup keeps the
                        data in CSI VolumeSnapshots, which "encryption" does not cover.'
                      type: string
                      enum:
                        - physical
                        - logical
                        - snapshot
                    snapshotClassName:
                      description: The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                  required:
                    - to
                  description: Backup settings.
                storage:
                  description: Settings for the members' PVCs.
                  type: object
                  properties:
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    log:
                      description: A second PVC for each member, for its binlog. Adding or removing it restarts the members one at a
                        time.
                      type: object
                      properties:
                        size:
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                        max:
                          description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                            StorageClass must allow volume expansion.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                          type: string
                          minLength: 1
                      required:
                        - size
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
              x-kubernetes-preserve-unknown-fields: true
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Desired number of members.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/mysqlrestores.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: mysqlrestores.mysql.oracle.com
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: mysql.oracle.com
  scope: Namespaced
  names:
    kind: Restore
    listKind: RestoreList
    plural: mysqlrestores
    singular: mysqlrestore
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Restores the databases of a Backup into a running MySQL cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                  description: The Cluster to restore into, in the same namespace.
                backup:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the referenced object.
                  required:
                    - name
                  description: The Backup to restore, in the same namespace. It can come from another cluster.
                scheduledMember:
                  description: Set by the archived operator when it started the operation. Quorate ignores resources that have
                    it.
                  type: string
              required:
                - cluster
                - backup
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Scheduled, Running, Complete (the cluster has the data) or Failed. Ready, Reconciling, Stalled:
                          a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                timeStarted:
                  description: Start time.
                  type: string
                timeCompleted:
                  description: Completion time.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup.name
          description: Source backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Target cluster.
        - name: Completed
          type: date
          jsonPath: .status.timeCompleted
          description: Completion time.
---
# Source: quorate/templates/crds/nats.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: nats.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Nats
    listKind: NatsList
    plural: nats
    singular: nats
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A NATS cluster with JetStream, managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: NATS version, e.g. "2.14.10".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+$
                image:
                  default: docker.io/library/nats
                  description: Container image. Without a tag or digest, its tag is <version>-alpine. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: Number of members. 3 tolerate one failure, 5 tolerate two. A single server cannot be scaled.
                  type: integer
                  minimum: 1
                  maximum: 5
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member, which stores its streams.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                config:
                  description: "nats-server settings, e.g. {max_payload: 8MB}. A change causes a rolling restart."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  description: Requires clients to log in as the user "app", with a password that is published in the Secret
                    <name>-app. Routes between members then need a login too. A change causes a rolling
                    restart.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                  required:
                    - host
                  description: A database whose data a new cluster copies once. It has no effect on an existing cluster.
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnauthenticated:
                  description: Disables authentication. Any client that can reach the client port can read and delete all data.
                  type: boolean
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/postgreses.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgreses.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Postgres
    listKind: PostgresList
    plural: postgreses
    singular: postgres
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A PostgreSQL primary with replicas, managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: PostgreSQL version, e.g. "17.12".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/postgres
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: "Number of members, one of which is the primary. Replication is synchronous: a commit is
                    acknowledged once half of the replicas have it."
                  type: integer
                  minimum: 1
                  maximum: 9
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member. The data survives the loss of the pod.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    log:
                      description: A second PVC for each member, for its WAL. Adding or removing it restarts the members one at a
                        time.
                      type: object
                      properties:
                        size:
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                        max:
                          description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                            StorageClass must allow volume expansion.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                          type: string
                          minLength: 1
                      required:
                        - size
                config:
                  description: "postgresql.conf settings, e.g. {work_mem: 16MB}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                locale:
                  type: object
                  properties:
                    provider:
                      default: libc
                      description: With libc, the image must have the locale. icu has every language, and needs PostgreSQL 15.
                      type: string
                      enum:
                        - libc
                        - icu
                    name:
                      type: string
                      pattern: ^[A-Za-z][A-Za-z0-9_.@-]{0,84}$
                      description: The locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu. The encoding is always UTF8.
                  required:
                    - name
                  description: Default locale of the databases. Defaults to C.UTF-8. It is fixed when the cluster is created.
                logging:
                  description: The format of the log. A change causes a rolling restart. For its level, set log_min_messages in
                    config.
                  type: object
                  properties:
                    format:
                      description: With json, the server logs one JSON object per line. Defaults to text.
                      type: string
                      enum:
                        - text
                        - json
                password:
                  default: {}
                  description: Password of the user "app", which owns the database "app". It is published in the Secret
                    <name>-app.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                    secretKey:
                      description: The key of that Secret, in place of "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                users:
                  description: Users in addition to "app". A user removed from the list is set to NOLOGIN. The objects it owns
                    are kept.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      grants:
                        description: Rights to all data of a database, including what is created later. A grant that is removed is
                          revoked.
                        type: array
                        items:
                          type: object
                          properties:
                            database:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                              description: Name of the database.
                            access:
                              type: string
                              enum:
                                - read
                                - readWrite
                              description: Whether the user can only read the data, or also change it.
                          required:
                            - database
                            - access
                      database:
                        description: The database in its binding Secret. Defaults to the first that it owns, or else to that of its
                          first grant.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      superuser:
                        description: Gives it all rights in the whole cluster.
                        type: boolean
                      replication:
                        description: Lets it read the changes of all databases, as Debezium does.
                        type: boolean
                      createDatabases:
                        description: Lets it create databases, as Django's test runner does.
                        type: boolean
                      monitoring:
                        description: Lets it read the statistics and the sessions of the whole cluster.
                        type: boolean
                      connectionLimit:
                        description: Maximum connections of the user to each member.
                        type: integer
                        minimum: 1
                        maximum: 100000
                        format: int32
                      memberOf:
                        description: Users and roles whose rights this user also has.
                        maxItems: 50
                        type: array
                        items:
                          type: string
                      actsAs:
                        description: Another user, whose databases and objects it shares. Either login can then run the migrations.
                        type: string
                      createRoles:
                        description: CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.
                        type: boolean
                      bypassRls:
                        description: "BYPASSRLS: no row security policy applies to it."
                        type: boolean
                      noLogin:
                        description: "NOLOGIN: a role that only has members, or a suspended user. Its sessions end."
                        type: boolean
                      noInherit:
                        description: "NOINHERIT: it has the rights of its roles only after SET ROLE."
                        type: boolean
                      validUntil:
                        description: "VALID UNTIL: the time at which its password expires, e.g. 2030-01-01T00:00:00Z."
                        type: string
                        format: date-time
                      settings:
                        description: "Defaults for its sessions, e.g. {search_path: shop, statement_timeout: 30s}."
                        type: object
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                    required:
                      - name
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxDatabases:
                        description: How many Database resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxRestores:
                        description: How many restores of its databases and tables it may run at once. Each starts a scratch cluster
                          of one member in this namespace. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 10
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          superuser:
                            description: Gives it all rights in the whole cluster.
                            type: boolean
                          replication:
                            description: Lets it read the changes of all databases, as Debezium does.
                            type: boolean
                          createDatabases:
                            description: Lets it create databases, as Django's test runner does.
                            type: boolean
                          monitoring:
                            description: Lets it read the statistics and the sessions of the whole cluster.
                            type: boolean
                          memberOf:
                            description: Users and roles whose rights this user also has.
                            maxItems: 50
                            type: array
                            items:
                              type: string
                          createRoles:
                            description: CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.
                            type: boolean
                          bypassRls:
                            description: "BYPASSRLS: no row security policy applies to it."
                            type: boolean
                          extensions:
                            description: Extensions to create in its databases, by a superuser. The image must have them. Removing one
                              from the list does not drop it.
                            type: array
                            items:
                              type: string
                              pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                      limits:
                        description: Limits for each User of the tenant. A User may set lower ones.
                        type: object
                        properties:
                          connectionLimit:
                            description: Maximum connections of the user to each member.
                            type: integer
                            minimum: 1
                            maximum: 100000
                            format: int32
                    required:
                      - namespace
                databases:
                  description: Databases in addition to "app". Removing one from the list does not drop it.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Database name.
                      owner:
                        default: app
                        description: User with all privileges on the database.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      extensions:
                        description: Extensions to create in this database. The image must have them. Removing one from the list does
                          not drop it.
                        type: array
                        items:
                          type: string
                          pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                      initSql:
                        description: SQL that runs once in this database, as its owner and in one transaction. Later changes have no
                          effect.
                        type: array
                        items:
                          type: string
                          pattern: ^[^\0]+$
                      initSqlFrom:
                        description: More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.
                        maxItems: 20
                        type: array
                        items:
                          type: object
                          properties:
                            secret:
                              description: A Secret in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            configMap:
                              description: A ConfigMap in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              type: string
                              pattern: ^[\w.-]{1,253}$
                              description: The key with the SQL.
                          required:
                            - key
                      initSqlAsSuperuser:
                        description: Runs the init SQL as the built-in superuser, and not as the database's owner.
                        type: boolean
                      locale:
                        description: Locale of this database. Defaults to the cluster's. It is fixed when the database is created.
                        type: object
                        properties:
                          provider:
                            default: libc
                            description: With libc, the image must have the locale. icu has every language, and needs PostgreSQL 15.
                            type: string
                            enum:
                              - libc
                              - icu
                          name:
                            type: string
                            pattern: ^[A-Za-z][A-Za-z0-9_.@-]{0,84}$
                            description: The locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu. The encoding is always UTF8.
                        required:
                          - name
                    required:
                      - name
                extensions:
                  description: Extensions to create in the database "app". The image must have them. Removing one from the list
                    does not drop it.
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                initSql:
                  description: SQL that runs once in the database "app", as its owner and in one transaction. Later changes have
                    no effect.
                  type: array
                  items:
                    type: string
                    pattern: ^[^\0]+$
                initSqlFrom:
                  description: More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      secret:
                        description: A Secret in this namespace.
                        type: string
                        minLength: 1
                        maxLength: 253
                      configMap:
                        description: A ConfigMap in this namespace.
                        type: string
                        minLength: 1
                        maxLength: 253
                      key:
                        type: string
                        pattern: ^[\w.-]{1,253}$
                        description: The key with the SQL.
                    required:
                      - key
                initSqlAsSuperuser:
                  description: Runs the init SQL as the built-in superuser, and not as the database's owner.
                  type: boolean
                pgHba:
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    maxLength: 500
                  description: pg_hba.conf rules, e.g. "host all reports all reject". They come after the rules for Quorate and
                    replication, and before one that accepts any user with a password.
                pooler:
                  type: object
                  properties:
                    replicas:
                      default: 2
                      description: Number of PgBouncer pods.
                      type: integer
                      minimum: 1
                      maximum: 20
                      format: int32
                    image:
                      default: ghcr.io/cloudnative-pg/pgbouncer:1.25.2
                      description: Container image with its tag. It needs sh, and PgBouncer 1.18 or later.
                      type: string
                      pattern: ^\S+$
                    mode:
                      description: How long a client keeps its server connection. Defaults to transaction. With session, a
                        switchover disconnects the clients.
                      type: string
                      enum:
                        - transaction
                        - session
                    poolSize:
                      default: 20
                      description: Server connections of each pod, per user and database.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int32
                    maxClients:
                      default: 1000
                      description: Client connections of each pod.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      format: int32
                    config:
                      description: "pgbouncer.ini settings, e.g. {max_prepared_statements: 200}."
                      type: object
                      additionalProperties:
                        x-kubernetes-preserve-unknown-fields: true
                    resources:
                      description: Requests and limits of each pod, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context of the pods, as in a pod. It replaces the default uid and gid.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  description: Runs PgBouncer behind the Service <name>-pooler. In transaction mode, it holds queries during a
                    switchover.
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                          type:
                            description: Defaults to backup.type.
                            type: string
                            enum:
                              - physical
                              - snapshot
                              - dump
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                    continuous:
                      description: Archives every write within seconds. This enables point-in-time recovery (PITR) with a Restore's
                        "at". On by default if backups are scheduled, and go to a bucket.
                      type: boolean
                    type:
                      description: 'Backup type, if the database has several. Its page names the default. A physical backup copies
                        the data files. A logical one is a dump: it restores more slowly, but also into other
                        versions. The type dump is a logical backup without PITR. A snapshot backup keeps the
                        data in CSI VolumeSnapshots, which "encryption" does not cover.'
                      type: string
                      enum:
                        - physical
                        - snapshot
                        - dump
                    snapshotClassName:
                      description: The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                    tlsMode:
                      description: "With tls: verify-full (the default) checks the CA and the host name, verify-ca only the CA, and
                        require neither."
                      type: string
                      enum:
                        - verify-full
                        - verify-ca
                        - require
                    standby:
                      description: The source is another cluster of Quorate, and the two can switch roles. Otherwise this is a
                        migration.
                      type: boolean
                    archive:
                      type: object
                      properties:
                        to:
                          type: object
                          properties:
                            s3:
                              description: Amazon S3 or S3-compatible object storage.
                              type: object
                              properties:
                                bucket:
                                  type: string
                                  minLength: 3
                                  description: Bucket name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                region:
                                  description: Bucket region. Defaults to us-east-1.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Amazon S3.
                                  type: string
                                  format: uri
                                forcePathStyle:
                                  description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                    S3-compatible services require it."
                                  type: boolean
                                secret:
                                  description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    accessKeyId:
                                      description: The key to read instead of AWS_ACCESS_KEY_ID.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                                    secretAccessKey:
                                      description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - bucket
                            azure:
                              description: Azure Blob Storage.
                              type: object
                              properties:
                                container:
                                  type: string
                                  minLength: 3
                                  description: Container name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Azure's default.
                                  type: string
                                  format: uri
                                secret:
                                  description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    account:
                                      description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                                    key:
                                      description: The key to read instead of AZURE_STORAGE_KEY.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - container
                            gcs:
                              description: Google Cloud Storage.
                              type: object
                              properties:
                                bucket:
                                  type: string
                                  minLength: 3
                                  description: Bucket name.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                                endpoint:
                                  description: Endpoint URL, if it is not Google's default.
                                  type: string
                                  format: uri
                                secret:
                                  description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                                  type: string
                                  minLength: 1
                                secretKeys:
                                  description: The keys of that Secret, if they have other names.
                                  type: object
                                  properties:
                                    credentials:
                                      description: The key to read instead of credentials.json.
                                      type: string
                                      pattern: ^[\w.-]{1,253}$
                              required:
                                - bucket
                            claim:
                              description: A PersistentVolumeClaim, for trying out backups without object storage.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of an existing PVC in the same namespace.
                                prefix:
                                  description: Path prefix under which everything is stored.
                                  type: string
                              required:
                                - name
                          description: Backup destination.
                        encryption:
                          description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                          type: object
                          properties:
                            secret:
                              type: string
                              minLength: 1
                              description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                                the first encrypts and all decrypt.
                          required:
                            - secret
                        cluster:
                          type: string
                          pattern: ^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$
                          description: The source cluster, as NAMESPACE/NAME.
                      required:
                        - to
                        - cluster
                      description: The source's backups and archived log, for a standby that cannot connect to the source.
                    username:
                      description: The user, in place of the entry of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 256
                    secretKey:
                      description: The entry of the Secret that has the password. Defaults to "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                    adopt:
                      type: object
                      properties:
                        workloads:
                          minItems: 1
                          maxItems: 10
                          type: array
                          items:
                            type: string
                            pattern: ^(statefulset|deployment)\/[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The source, and then its replicas' workloads. They are scaled to zero after the promotion.
                        services:
                          minItems: 1
                          maxItems: 20
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The clients' Services. They lead to this cluster's primary after the promotion.
                        method:
                          description: online, the default, replicates while the source serves. dump copies during the pause. It is
                            fixed when the cluster is created.
                          type: string
                          enum:
                            - online
                            - dump
                        cutover:
                          description: auto, the default, promotes once, as soon as the cluster is ready and its maintenance window is
                            open. manual waits for "quorate promote".
                          type: string
                          enum:
                            - auto
                            - manual
                        maxPause:
                          description: After a pause of this length the promotion fails, and the source is reopened. Defaults to 2m
                            online, and 1h for a dump.
                          type: string
                          pattern: ^[1-9][0-9]{0,3}[smh]$
                        restartSource:
                          description: Allows one restart of the source, if replication needs other settings.
                          type: boolean
                        ignoredNetworkPolicies:
                          description: NetworkPolicies, as NAMESPACE/NAME, that the check of the clients' routes leaves out, e.g.
                            because their pods are no clients.
                          maxItems: 100
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}$
                      required:
                        - workloads
                        - services
                      description: Fences the source, and moves its clients. Each object named here needs the label
                        quorate.io/adopt-into=ENGINE.NAME of this cluster.
                    exclude:
                      type: object
                      properties:
                        databases:
                          description: Databases that are not copied.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 63
                        extensions:
                          description: Extensions that are not created. Nothing else may depend on them.
                          type: array
                          items:
                            type: string
                            pattern: ^[\w-]{1,63}$
                        largeObjects:
                          description: Databases whose large objects may be left behind. A planned promotion waits until each is listed.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 63
                        rows:
                          description: Unlogged tables, as DATABASE.SCHEMA.TABLE, and extensions, as DATABASE.EXTENSION, whose rows may
                            be left behind. A planned promotion waits until each is listed.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 400
                      description: What a migration leaves out.
                  description: A database that a new cluster copies and then follows, read-only, until "quorate promote".
                majorUpgrade:
                  description: How a new major version gets the data. logical, the default, pauses clients for seconds, and
                    cannot copy everything. pg_upgrade converts a replica, and pauses clients while it runs.
                  type: string
                  enum:
                    - logical
                    - pg_upgrade
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/presets.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: presets.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Preset
    listKind: PresetList
    plural: presets
    singular: preset
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Defaults and limits for the clusters in the same namespace that reference it in spec.preset.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                kind:
                  type: string
                  minLength: 1
                  description: Resource kind of the clusters that this Preset applies to.
                values:
                  default: {}
                  description: Default spec fields for that kind. They are copied once into each cluster that does not set them.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                limits:
                  default: {}
                  description: Limits on a cluster's spec, by field path, e.g. "storage.size". Other fields are unrestricted.
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      min:
                        description: 'Minimum: an integer, or a quantity such as "1Gi".'
                        x-kubernetes-int-or-string: true
                      max:
                        description: Maximum.
                        x-kubernetes-int-or-string: true
                      oneOf:
                        description: Allowed values. A single value fixes the field.
                        minItems: 1
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
              required:
                - kind
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: clusters can use it. Ready, Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Whether the Preset is valid for its kind.
                  type: string
                  enum:
                    - Valid
                    - Invalid
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: For
          type: string
          jsonPath: .spec.kind
          description: Resource kind of the clusters that this Preset applies to.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Whether the Preset is valid for its kind.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/redises.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: redises.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Redis
    listKind: RedisList
    plural: redises
    singular: redis
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A Redis Cluster, or a single Redis primary with replicas, managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: Redis version, e.g. "8.2.11".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/redis
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                shards:
                  default: 3
                  description: Number of shards, each with one primary. With 1, Redis Cluster is disabled and any client works.
                    It cannot be changed from 1 to more, or from more to 1.
                  type: integer
                  minimum: 1
                  maximum: 100
                  format: int32
                replicas:
                  default: 1
                  description: Number of replicas per shard, in addition to the primary. With 0, losing a node makes its keys
                    unavailable.
                  type: integer
                  minimum: 0
                  maximum: 5
                  format: int32
                replicaService:
                  description: "With one shard: adds the Service <name>-replica, which leads to the ready replicas. Reads may
                    lag. Defaults to true with spec.sentinel."
                  type: boolean
                sentinel:
                  type: object
                  properties:
                    masterName:
                      default: mymaster
                      description: The name by which clients ask for the primary.
                      type: string
                      pattern: ^[\w.:@/-]{1,100}$
                    password:
                      description: Requires clients to log in to Sentinel. If unset, no login is needed, and any login is accepted.
                      type: object
                      properties:
                        secret:
                          description: Secret with the password in the key "password". If unset, it is that of spec.password.
                          type: string
                          minLength: 1
                        secretKey:
                          description: The key of that Secret, in place of "password".
                          type: string
                          pattern: ^[-._a-zA-Z0-9]{1,253}$
                    resources:
                      description: Requests and limits of the container sentinel.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  description: "With one shard: each member answers Sentinel clients on port 26379. Quorate still decides every
                    failover. A change restarts the members."
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member. The data survives the loss of the pod.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                persistence:
                  description: "With false, it is a cache: the members have no PVC and no AOF, and keys that no member has in
                    memory are lost. It is fixed when the cluster is created."
                  type: boolean
                config:
                  description: "redis.conf settings, e.g. {maxmemory: 2gb}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  description: Requires clients to authenticate with a password, which is published in the Secret <name>-app.
                    Once enabled, it cannot be disabled.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                    secretKey:
                      description: The key of that Secret, in place of "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
                          keys:
                            description: Patterns of the keys that the user can access, e.g. "cart:*". Defaults to all.
                            type: array
                            items:
                              type: string
                              pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                          channels:
                            description: Patterns of the Pub/Sub channels that the user can access. Defaults to all.
                            type: array
                            items:
                              type: string
                              pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                          rules:
                            description: ACL rules for commands, which apply last, e.g. "+client|list". "+@all" makes it an administrator.
                            maxItems: 100
                            type: array
                            items:
                              type: string
                              pattern: ^[+-]@?[a-z][a-z0-9_|.-]{0,62}$
                    required:
                      - namespace
                users:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
                      access:
                        type: string
                        enum:
                          - read
                          - readWrite
                        description: Whether the user can only read and subscribe, or also write, publish and run scripts.
                      keys:
                        description: Patterns of the keys that the user can access, e.g. "cart:*". Defaults to all.
                        type: array
                        items:
                          type: string
                          pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                      channels:
                        description: Patterns of the Pub/Sub channels that the user can access. Defaults to all.
                        type: array
                        items:
                          type: string
                          pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                      rules:
                        description: ACL rules for commands, which apply last, e.g. "+client|list". "+@all" makes it an administrator.
                        maxItems: 100
                        type: array
                        items:
                          type: string
                          pattern: ^[+-]@?[a-z][a-z0-9_|.-]{0,62}$
                    required:
                      - name
                      - access
                  description: ACL users in addition to "default". Requires spec.password.
                protectFunctions:
                  description: A user that is limited to some keys or channels cannot change function libraries, unless its
                    rules say so. Quorate sets it in a new cluster, unless allowSharedFunctions is true.
                  type: boolean
                  enum:
                    - true
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                    tlsMode:
                      description: "With tls: verify-full (the default) checks the CA and the host name, verify-ca only the CA, and
                        require neither."
                      type: string
                      enum:
                        - verify-full
                        - verify-ca
                        - require
                    username:
                      description: The user, in place of the entry of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 256
                    secretKey:
                      description: The entry of the Secret that has the password. Defaults to "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                    adopt:
                      type: object
                      properties:
                        workloads:
                          minItems: 1
                          maxItems: 10
                          type: array
                          items:
                            type: string
                            pattern: ^(statefulset|deployment)\/[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The source, and then its replicas' workloads. They are scaled to zero after the promotion.
                        services:
                          minItems: 1
                          maxItems: 20
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The clients' Services. They lead to this cluster's primary after the promotion.
                        method:
                          description: online, the default, replicates while the source serves. dump copies during the pause. It is
                            fixed when the cluster is created.
                          type: string
                          enum:
                            - online
                            - dump
                        cutover:
                          description: auto, the default, promotes once, as soon as the cluster is ready and its maintenance window is
                            open. manual waits for "quorate promote".
                          type: string
                          enum:
                            - auto
                            - manual
                        maxPause:
                          description: After a pause of this length the promotion fails, and the source is reopened. Defaults to 2m
                            online, and 1h for a dump.
                          type: string
                          pattern: ^[1-9][0-9]{0,3}[smh]$
                        restartSource:
                          description: Allows one restart of the source, if replication needs other settings.
                          type: boolean
                        ignoredNetworkPolicies:
                          description: NetworkPolicies, as NAMESPACE/NAME, that the check of the clients' routes leaves out, e.g.
                            because their pods are no clients.
                          maxItems: 100
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}$
                      required:
                        - workloads
                        - services
                      description: Fences the source, and moves its clients. Each object named here needs the label
                        quorate.io/adopt-into=ENGINE.NAME of this cluster.
                  required:
                    - host
                  description: A database that a new cluster copies and then follows, read-only, until "quorate promote".
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                    advertise:
                      description: Members advertise their external addresses, so that a driver outside Kubernetes finds all of
                        them. Requires spec.tls, and a DNS name in host.
                      type: boolean
                  required:
                    - type
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnauthenticated:
                  description: Disables authentication. Any client that can reach the client port can read and delete all data.
                  type: boolean
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowSharedFunctions:
                  description: Lets every readWrite user change function libraries. Its code then runs with the keys of any user
                    that calls the function.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Shards
          jsonPath: .spec.shards
          description: Shards desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/restores.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: restores.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Restore
    listKind: RestoreList
    plural: restores
    singular: restore
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Restores a backup into a cluster, or one of its databases or tables into a running cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                backup:
                  description: Name of a Backup in the same namespace. If that resource no longer exists, use "from".
                  type: string
                  minLength: 1
                from:
                  description: Location of a backup whose Backup resource no longer exists, e.g. after the loss of the
                    Kubernetes cluster.
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    kind:
                      type: string
                      minLength: 1
                      description: Resource kind of the source cluster.
                    location:
                      type: string
                      minLength: 1
                      description: Directory of the backup at the destination, as in the Backup's status.location.
                  required:
                    - to
                    - kind
                    - location
                of:
                  description: Restores this cluster's latest backup, or its latest before "at". Use it instead of "backup" and
                    "from".
                  type: object
                  properties:
                    kind:
                      type: string
                      minLength: 1
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      minLength: 1
                      description: Name of the source cluster, in the same namespace. It does not have to exist any more.
                  required:
                    - kind
                    - name
                at:
                  description: Target time for point-in-time recovery (PITR), e.g. "2026-12-24T10:00:00Z". Requires
                    spec.backup.continuous on the source cluster. If unset, only the backup is restored.
                  type: string
                  format: date-time
                cluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Name of the target cluster.
                    namespace:
                      description: Namespace of the cluster, if it is not that of this Restore. That requires "of", either
                        "database" or "listDrops", and maxRestores in the cluster's spec.tenants.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    replace:
                      default: false
                      description: Allows restoring over an existing cluster of that name. Its data is replaced after the backup has
                        been read and verified. The old PVCs are kept for one day, or for the cluster's
                        storage.keepAfterDelete if that is longer.
                      type: boolean
                    temporary:
                      description: A cluster that this Restore creates is deleted with it, including its PVCs.
                      type: boolean
                    spec:
                      description: "Spec of the new cluster: overrides for the source cluster's spec, or the whole spec if the
                        source no longer exists."
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                    - name
                  description: The cluster to restore into.
                drill:
                  default: false
                  description: Runs a restore test only. The backup is restored into a temporary cluster. After all its data has
                    been read, the cluster and this Restore are deleted.
                  type: boolean
                database:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 200
                      pattern: ^[^\x00-\x1f]*$
                      description: Name of the database in the backup.
                    table:
                      description: Restores only this table or collection. If the database has schemas, write schema.table unless
                        the schema is public.
                      type: string
                      minLength: 1
                      maxLength: 200
                      pattern: ^[^\x00-\x1f]*$
                    as:
                      description: Name of the restored database or table. It must be free. By default that is its own name if that
                        is free, and otherwise NAME_restored_ID.
                      type: string
                      minLength: 1
                      maxLength: 200
                      pattern: ^[^\x00-\x1f]*$
                    replace:
                      default: false
                      description: The restored database or table takes the place of the present one, which is kept under another
                        name.
                      type: boolean
                    keepReplaced:
                      default: 24h
                      description: How long the replaced data is kept. It can be changed until then. If you delete this Restore
                        earlier, that data stays.
                      x-kubernetes-int-or-string: true
                    undo:
                      description: Brings back what this Restore has replaced, or cancels a Restore that is still running.
                      type: boolean
                  required:
                    - name
                  description: Restores only this database, or one of its tables, into the running cluster that "cluster" names.
                    For kinds that have databases. Without "at", "of" means the latest backup. "cluster.spec"
                    is for the scratch cluster.
                listDrops:
                  type: object
                  properties:
                    since:
                      description: Start of the period. Defaults to 24 hours before its end.
                      type: string
                      format: date-time
                    until:
                      description: End of the period. Defaults to the creation of this Restore.
                      type: string
                      format: date-time
                    database:
                      description: Lists only this database and its tables.
                      type: string
                      minLength: 1
                      maxLength: 200
                      pattern: ^[^\x00-\x1f]*$
                    table:
                      description: Lists only this table or collection, and dropped databases.
                      type: string
                      minLength: 1
                      maxLength: 200
                      pattern: ^[^\x00-\x1f]*$
                  description: Restores nothing. It searches the cluster's archive for dropped and truncated tables and
                    databases, and lists them in status.drops.
              required:
                - cluster
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete: the cluster serves the restored data. It stays False if the state is Failed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                state:
                  description: State of the restore.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Complete
                    - Failed
                database:
                  type: object
                  properties:
                    name:
                      description: The name that the restored database or table has.
                      type: string
                    compared:
                      description: What was found equal to the backup, and what was not compared.
                      type: string
                    kept:
                      description: Where the data is that was replaced, or that an undo has set aside.
                      type: string
                    keptUntil:
                      description: When that data is dropped.
                      type: string
                    notes:
                      description: What was restored along with it, and what was left out.
                      type: array
                      items:
                        type: string
                  description: The result of spec.database.
                drops:
                  type: object
                  properties:
                    items:
                      type: array
                      items:
                        type: object
                        properties:
                          before:
                            type: string
                            description: The latest time for spec.at that still has the data.
                          action:
                            type: string
                            enum:
                              - dropped
                              - truncated
                            description: What happened right after that time.
                          database:
                            type: string
                            description: Name of the database.
                          table:
                            description: Name of the table or collection. Absent if the database was dropped.
                            type: string
                        required:
                          - before
                          - action
                          - database
                      description: The latest drops, oldest first.
                    omitted:
                      type: integer
                      description: How many earlier drops of the period are not listed.
                      format: int64
                    since:
                      type: string
                      description: Start of the period that was searched.
                    until:
                      type: string
                      description: End of the period that was searched.
                  required:
                    - items
                    - omitted
                    - since
                    - until
                  description: The result of spec.listDrops.
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup
          description: Source backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: The cluster to restore into.
        - name: State
          type: string
          jsonPath: .status.state
          description: State of the restore.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
        - name: Database
          type: string
          jsonPath: .spec.database.name
          description: The only database that is restored.
          priority: 1
        - name: Table
          type: string
          jsonPath: .spec.database.table
          description: The only table that is restored.
          priority: 1
---
# Source: quorate/templates/crds/stagingcopies.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: stagingcopies.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: StagingCopy
    listKind: StagingCopyList
    plural: stagingcopies
    singular: stagingcopy
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Keeps a masked copy of a cluster, as a cluster with the name of this resource.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                of:
                  type: object
                  properties:
                    kind:
                      type: string
                      minLength: 1
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      minLength: 1
                      description: Name of the cluster, in the same namespace.
                  required:
                    - kind
                    - name
                  description: The cluster whose newest backup is copied.
                mask:
                  type: string
                  pattern: \S
                  description: An SQL script for the database's own client. It runs as a superuser, and its first error fails
                    the refresh.
                schedule:
                  description: When to refresh, in cron format. The copy is also refreshed after each edit of this spec.
                  type: string
                timeZone:
                  default: UTC
                  description: The time zone of the schedule.
                  type: string
                clusterSpec:
                  description: Overrides for the copy's spec when it is created. Later, edit the copy itself.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
              required:
                - of
                - mask
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete: the latest refresh has succeeded. Failed: it has not. Ready, Reconciling, Stalled: a
                          summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                backup:
                  description: The Backup of the last successful refresh.
                  type: string
                refreshedAt:
                  description: When that refresh ended.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Of
          type: string
          jsonPath: .spec.of.name
          description: The source cluster.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Complete")].reason
          description: State of the latest refresh.
        - name: Refreshed
          type: date
          jsonPath: .status.refreshedAt
          description: Time since the last refresh.
---
# Source: quorate/templates/crds/topics.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: topics.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Topic
    listKind: TopicList
    plural: topics
    singular: topic
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A topic in a Kafka cluster.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                        - Kafka
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      description: Name of the cluster.
                      maxLength: 2048
                    namespace:
                      description: Namespace of the cluster. Defaults to that of this resource.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      maxLength: 2048
                  required:
                    - kind
                    - name
                  description: The cluster. One in another namespace must list this namespace in spec.tenants.
                name:
                  description: The name in the database. Defaults to that of this resource.
                  type: string
                  minLength: 1
                  maxLength: 249
                partitions:
                  default: 1
                  description: Number of partitions. It can be increased, but not decreased.
                  type: integer
                  minimum: 1
                  maximum: 10000
                  format: int32
                replicationFactor:
                  description: Replication factor. A change reassigns the partitions. If unset, an existing topic keeps its own.
                  type: integer
                  minimum: 1
                  format: int64
                config:
                  description: "Topic configuration, e.g. {retention.ms: 86400000}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                    maxLength: 2048
                    maxItems: 0
                    maxProperties: 0
                  maxProperties: 341
                sharedWith:
                  description: Other namespaces, whose Users may have this topic in "reads".
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    maxLength: 2048
                deletionPolicy:
                  default: Retain
                  description: With Delete, deleting this resource deletes the data.
                  type: string
                  enum:
                    - Retain
                    - Delete
              required:
                - cluster
            status:
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: waiting for the cluster. If it is in another namespace, its spec.tenants must list this one
                    lastTransitionTime: 1970-01-01T00:00:00Z
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Ready: the resource is applied in the cluster as specified."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When the condition was last written.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that it is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                observedGeneration:
                  description: The metadata.generation that it is based on.
                  type: integer
                  format: int64
                name:
                  description: The name in the database.
                  type: string
                allowedRights:
                  description: The rights that a User gets from "allow" in spec.tenants, or from another namespace's sharedWith.
                  type: array
                  items:
                    type: string
                binding:
                  description: A User's connection Secret, as the Service Binding Specification expects it.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Name of the cluster.
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether the cluster has it as specified.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: Why it is ready or not.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/upgrades.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: upgrades.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Upgrade
    listKind: UpgradeList
    plural: upgrades
    singular: upgrade
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: Upgrades clusters of one kind to another version, in waves. It stops at the first failure.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                kind:
                  type: string
                  minLength: 1
                  description: Resource kind of the clusters to upgrade.
                to:
                  type: string
                  pattern: ^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$
                  description: New spec.version. For a kind without that field, the new tag of spec.image.
                allowMajor:
                  default: false
                  description: Allows major version upgrades. Otherwise the Upgrade does not start if any cluster would change
                    its major version.
                  type: boolean
                selector:
                  default: {}
                  description: Label selector for the clusters. It applies to clusters in the Upgrade's namespace, and to
                    clusters that name that namespace in their label quorate.io/upgrades-by.
                  type: object
                  additionalProperties:
                    type: string
                waves:
                  default:
                    - 1
                    - 10%
                    - 50%
                  description: Cumulative number or percentage of clusters upgraded after each wave. A final wave upgrades the
                    rest.
                  maxItems: 100
                  type: array
                  items:
                    x-kubernetes-int-or-string: true
                wellFor:
                  default: 10m
                  description: How long all upgraded clusters must be healthy before the next wave starts.
                  x-kubernetes-int-or-string: true
                paused:
                  default: false
                  description: While true, no further cluster starts upgrading. Upgrades in progress continue.
                  type: boolean
              required:
                - kind
                - to
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Complete: all clusters are healthy on the new version. Ready, Reconciling, Stalled: a summary
                          for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                state:
                  description: State of the Upgrade. Stopped and Complete are final.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Paused
                    - Stopped
                    - Complete
                wave:
                  description: Most recently started wave, e.g. "2 of 4".
                  type: string
                upgraded:
                  description: Number of healthy clusters on the new version, e.g. "3 of 30".
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.kind
          description: Resource kind of the clusters to upgrade.
        - name: To
          type: string
          jsonPath: .spec.to
          description: Target version.
        - name: State
          type: string
          jsonPath: .status.state
          description: State of the Upgrade.
        - name: Wave
          type: string
          jsonPath: .status.wave
          description: Most recently started wave.
        - name: Upgraded
          type: string
          jsonPath: .status.upgraded
          description: Healthy clusters on the new version.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/users.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: users.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: User
    listKind: UserList
    plural: users
    singular: user
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A database user, and the connection Secret <name>-binding in this namespace.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                cluster:
                  type: object
                  properties:
                    kind:
                      type: string
                      enum:
                        - Postgres
                        - Cluster
                        - MongoDB
                        - Cassandra
                        - Redis
                        - Kafka
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      description: Name of the cluster.
                      maxLength: 2048
                    namespace:
                      description: Namespace of the cluster. Defaults to that of this resource.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      maxLength: 2048
                  required:
                    - kind
                    - name
                  description: The cluster. One in another namespace must list this namespace in spec.tenants.
                name:
                  description: The name in the database. Defaults to that of this resource, with "_" for "-".
                  type: string
                  minLength: 1
                  maxLength: 249
                rotation:
                  description: Any text, such as a date. Each new value generates a new password.
                  type: string
                  maxLength: 100
                keepPreviousPassword:
                  default: 1h
                  description: How long the previous password still works, if the database can have two.
                  x-kubernetes-int-or-string: true
                  maxLength: 2048
                secret:
                  description: Secret with the user's password. Changing the Secret changes the password in the database.
                    Without it, a password is generated.
                  type: string
                  minLength: 1
                  maxLength: 2048
                secretKey:
                  description: The key of the password in that Secret. Defaults to "password".
                  type: string
                  pattern: ^[\w.-]{1,253}$
                  maxLength: 2048
                externalPassword:
                  description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                    and the binding has no password.
                  type: boolean
                grants:
                  description: Rights to all data of a database, including what is created later. A grant that is removed is
                    revoked.
                  type: array
                  items:
                    type: object
                    properties:
                      database:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Name of the database.
                      access:
                        type: string
                        enum:
                          - read
                          - readWrite
                        description: Whether the user can only read the data, or also change it.
                    required:
                      - database
                      - access
                  maxItems: 1024
                database:
                  description: The database in its binding Secret. Defaults to the first that it owns, or else to that of its
                    first grant.
                  type: string
                  maxLength: 63
                  pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                superuser:
                  description: Gives it all rights in the whole cluster.
                  type: boolean
                replication:
                  description: Lets it read the changes of all databases, as Debezium does.
                  type: boolean
                createDatabases:
                  description: Lets it create databases, as Django's test runner does.
                  type: boolean
                monitoring:
                  description: Lets it read the statistics and the sessions of the whole cluster.
                  type: boolean
                connectionLimit:
                  description: Maximum connections of the user to each member.
                  type: integer
                  minimum: 1
                  maximum: 100000
                  format: int32
                memberOf:
                  description: Users and roles whose rights this user also has.
                  maxItems: 50
                  type: array
                  items:
                    type: string
                    maxLength: 2048
                actsAs:
                  description: Another user, whose databases and objects it shares. Either login can then run the migrations.
                  type: string
                  maxLength: 2048
                createRoles:
                  description: CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.
                  type: boolean
                bypassRls:
                  description: "BYPASSRLS: no row security policy applies to it."
                  type: boolean
                noLogin:
                  description: "NOLOGIN: a role that only has members, or a suspended user. Its sessions end."
                  type: boolean
                noInherit:
                  description: "NOINHERIT: it has the rights of its roles only after SET ROLE."
                  type: boolean
                validUntil:
                  description: "VALID UNTIL: the time at which its password expires, e.g. 2030-01-01T00:00:00Z."
                  type: string
                  format: date-time
                  maxLength: 2048
                settings:
                  description: "Defaults for its sessions, e.g. {search_path: shop, statement_timeout: 30s}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                    maxLength: 2048
                    maxItems: 0
                    maxProperties: 0
                  maxProperties: 341
                privileges:
                  description: MySQL's own privileges.
                  maxItems: 50
                  type: array
                  items:
                    type: object
                    properties:
                      privilege:
                        type: string
                        description: As in GRANT, e.g. ALL, RELOAD or CREATE VIEW.
                        maxLength: 2048
                      database:
                        description: The database, which need not exist. "test_*" matches all names that start with "test_". Without
                          it, the privilege is global.
                        type: string
                        pattern: ^[\w-]{1,63}\*?$
                        maxLength: 2048
                    required:
                      - privilege
                generatedPrimaryKeys:
                  description: Whether a table that it creates without a primary key gets an invisible one. Defaults to the
                    setting sql_generate_invisible_primary_key of the cluster, which is on.
                  type: string
                  enum:
                    - Enabled
                    - Disabled
                roles:
                  description: MongoDB's built-in roles, or roles that you have created.
                  maxItems: 50
                  type: array
                  items:
                    type: object
                    properties:
                      role:
                        type: string
                        pattern: ^[A-Za-z][\w-]{0,62}$
                        description: Name of the role, e.g. dbAdmin.
                        maxLength: 2048
                      database:
                        description: The database of the role. Defaults to admin.
                        type: string
                        pattern: ^[\w-]{1,63}$
                        maxLength: 2048
                    required:
                      - role
                authSource:
                  description: The database in which it logs in. Defaults to app. With any other than app or admin, it can have
                    rights only on that database.
                  type: string
                  pattern: ^[\w-]{1,63}$
                  maxLength: 2048
                access:
                  type: string
                  enum:
                    - read
                    - readWrite
                  description: Whether the user can only read and subscribe, or also write, publish and run scripts.
                keys:
                  description: Patterns of the keys that the user can access, e.g. "cart:*". Defaults to all.
                  type: array
                  items:
                    type: string
                    pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                    maxLength: 2048
                  maxItems: 682
                channels:
                  description: Patterns of the Pub/Sub channels that the user can access. Defaults to all.
                  type: array
                  items:
                    type: string
                    pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                    maxLength: 2048
                  maxItems: 682
                rules:
                  description: ACL rules for commands, which apply last, e.g. "+client|list". "+@all" makes it an administrator.
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    pattern: ^[+-]@?[a-z][a-z0-9_|.-]{0,62}$
                    maxLength: 2048
                manageTopics:
                  description: Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.
                  type: boolean
                acls:
                  description: Kafka's own ACLs.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      operation:
                        type: string
                        enum:
                          - All
                          - Read
                          - Write
                          - Create
                          - Delete
                          - Alter
                          - Describe
                          - AlterConfigs
                          - DescribeConfigs
                        description: The operation that is allowed.
                      resource:
                        type: string
                        enum:
                          - Topic
                          - Group
                          - TransactionalId
                          - Cluster
                        description: The type of the resource.
                      name:
                        description: Its name, with an optional trailing "*". Defaults to all.
                        type: string
                        pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                        maxLength: 2048
                    required:
                      - operation
                      - resource
                clientCertificate:
                  description: It can also log in with the certificate CN=user:NAME. With Quorate's own CA, its binding Secret
                    has one.
                  type: boolean
                reads:
                  description: Topics that the user can read. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                writes:
                  description: Topics that the user can write to and create. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                groups:
                  description: The user's consumer groups and transactional IDs. Defaults to those that start with the user
                    name. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                quotas:
                  description: Kafka throttles the user beyond these rates.
                  type: object
                  properties:
                    producer_byte_rate:
                      description: Bytes per second that it can write to each broker.
                      type: integer
                      minimum: 1
                      format: int64
                    consumer_byte_rate:
                      description: Bytes per second that it can read from each broker.
                      type: integer
                      minimum: 1
                      format: int64
                    request_percentage:
                      description: Its share of each broker's threads, in percent of one thread.
                      type: integer
                      minimum: 1
                      format: int64
                    controller_mutation_rate:
                      description: Partitions per second that it can create or delete.
                      type: integer
                      minimum: 1
                      format: int64
              required:
                - cluster
            status:
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: waiting for the cluster. If it is in another namespace, its spec.tenants must list this one
                    lastTransitionTime: 1970-01-01T00:00:00Z
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Ready: the resource is applied in the cluster as specified."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When the condition was last written.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that it is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                observedGeneration:
                  description: The metadata.generation that it is based on.
                  type: integer
                  format: int64
                name:
                  description: The name in the database.
                  type: string
                allowedRights:
                  description: The rights that a User gets from "allow" in spec.tenants, or from another namespace's sharedWith.
                  type: array
                  items:
                    type: string
                binding:
                  description: A User's connection Secret, as the Service Binding Specification expects it.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Name of the cluster.
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether the cluster has it as specified.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: Why it is ready or not.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/crds/zookeepers.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeepers.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: ZooKeeper
    listKind: ZooKeeperList
    plural: zookeepers
    singular: zookeeper
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A ZooKeeper ensemble managed by Quorate.
          type: object
          required:
            - spec
          properties:
            apiVersion:
              type: string
              description: The group and version of the API that this object is written in.
            kind:
              type: string
              description: The kind of this object.
            metadata:
              type: object
            spec:
              type: object
              properties:
                version:
                  description: ZooKeeper version, e.g. "3.9.6".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/zookeeper
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: Number of members. 3 tolerate one failure, 5 tolerate two.
                  type: integer
                  minimum: 1
                  maximum: 7
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    log:
                      description: A second PVC for each member, for its transaction log. Adding or removing it restarts the members
                        one at a time.
                      type: object
                      properties:
                        size:
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                        max:
                          description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                            StorageClass must allow volume expansion.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                          type: string
                          minLength: 1
                      required:
                        - size
                config:
                  description: "zoo.cfg settings, e.g. {maxClientCnxns: 100}. A change causes a rolling restart."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  description: Requires clients to log in by SASL DIGEST-MD5 as the user "app", with a password that is
                    published in the Secret <name>-app. A change causes a rolling restart.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3 or S3-compatible object storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            region:
                              description: Bucket region. Defaults to us-east-1.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Amazon S3.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: "Use path-style addressing: the bucket is in the URL path, not in the host name. Many
                                S3-compatible services require it."
                              type: boolean
                            secret:
                              description: Name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                accessKeyId:
                                  description: The key to read instead of AWS_ACCESS_KEY_ID.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                secretAccessKey:
                                  description: The key to read instead of AWS_SECRET_ACCESS_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: Container name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Azure's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                account:
                                  description: The key to read instead of AZURE_STORAGE_ACCOUNT.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                                key:
                                  description: The key to read instead of AZURE_STORAGE_KEY.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: Bucket name.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                            endpoint:
                              description: Endpoint URL, if it is not Google's default.
                              type: string
                              format: uri
                            secret:
                              description: Name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                            secretKeys:
                              description: The keys of that Secret, if they have other names.
                              type: object
                              properties:
                                credentials:
                                  description: The key to read instead of credentials.json.
                                  type: string
                                  pattern: ^[\w.-]{1,253}$
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for trying out backups without object storage.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Name of an existing PVC in the same namespace.
                            prefix:
                              description: Path prefix under which everything is stored.
                              type: string
                          required:
                            - name
                      description: Backup destination.
                    encryption:
                      description: Encrypts backups before they leave the cluster. Without the key, they cannot be restored.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: Secret whose entry "key" holds the encryption key, as written by `age-keygen`. Of several keys,
                            the first encrypts and all decrypt.
                      required:
                        - secret
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                  required:
                    - host
                  description: A database whose data a new cluster copies once. It has no effect on an existing cluster.
                logging:
                  type: object
                  properties:
                    level:
                      description: The least severe messages that are logged. Defaults to info.
                      type: string
                      enum:
                        - error
                        - warn
                        - info
                        - debug
                    format:
                      description: With json, the server logs one JSON object per line. Defaults to text.
                      type: string
                      enum:
                        - text
                        - json
                  description: The server's log. A change causes a rolling restart.
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnauthenticated:
                  description: Disables authentication. Any client that can reach the client port can read and delete all data.
                  type: boolean
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
            status:
              default:
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions, one per type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
                          Reconciling, Stalled: a summary for kstatus and Flux."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Status of the condition.
                      reason:
                        description: Machine-readable reason for the status.
                        type: string
                      message:
                        description: Human-readable explanation.
                        type: string
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                      lastUpdateTime:
                        description: When any field of this condition last changed.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that this condition is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate cannot proceed. Absent unless the cluster is blocked.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that blocks progress.
                    evidence:
                      type: string
                      description: What Quorate observed.
                    action:
                      type: string
                      description: What you can do to unblock the cluster.
                    loss:
                      description: What is permanently lost, if the cluster can continue without it. To accept the loss, set the
                        annotation quorate.io/accept-loss to this value.
                      type: string
                    recovery:
                      description: Set if accepting the loss discards data that still exists.
                      type: object
                      properties:
                        does:
                          type: string
                          description: What Quorate does if you accept the loss.
                        loses:
                          type: string
                          description: The data that is discarded if you accept the loss.
                      required:
                        - does
                        - loses
                    since:
                      type: string
                      description: When the cluster became blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The metadata.generation that this status is based on.
                  type: integer
                  format: int64
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
---
# Source: quorate/templates/observer.yaml
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-observer
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: observer
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies]
    verbs: [get]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdbackups/status, etcdrestores/status]
    verbs: [patch]
  - apiGroups: [quorate.io]
    resources: [redises/status, postgreses/status, mongodbs/status, zookeepers/status, kafkas/status, cassandras/status, nats/status, apps/status, backups/status, restores/status, presets/status, upgrades/status, stagingcopies/status]
    verbs: [patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/status, mysqlbackups/status, mysqlbackupschedules/status, mysqlrestores/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-view
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: view
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, watch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies, users, databases, topics]
    verbs: [get, list, watch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get, list, watch]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-edit
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: edit
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, upgrades, stagingcopies, users, databases, topics]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/scale]
    verbs: [get, patch, update]
  - apiGroups: [quorate.io]
    resources: [postgreses/scale, mongodbs/scale, zookeepers/scale, kafkas/scale, cassandras/scale, nats/scale, apps/scale]
    verbs: [get, patch, update]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/scale]
    verbs: [get, patch, update]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-admin
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [quorate.io]
    resources: [presets]
    verbs: [create, delete, deletecollection, patch, update]
---
# Source: quorate/templates/watcher.yaml
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-watcher
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: watcher
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [list, watch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies, users, databases, topics]
    verbs: [list, watch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, services]
    verbs: [list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  # To check at startup that the CRDs are installed and current.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [etcdclusters.etcd.database.coreos.com, redises.quorate.io, postgreses.quorate.io, mysqlclusters.mysql.oracle.com, mongodbs.quorate.io, zookeepers.quorate.io, kafkas.quorate.io, cassandras.quorate.io, nats.quorate.io, apps.quorate.io, backups.quorate.io, restores.quorate.io, etcdbackups.etcd.database.coreos.com, etcdrestores.etcd.database.coreos.com, mysqlbackups.mysql.oracle.com, mysqlbackupschedules.mysql.oracle.com, mysqlrestores.mysql.oracle.com, presets.quorate.io, upgrades.quorate.io, stagingcopies.quorate.io, users.quorate.io, databases.quorate.io, topics.quorate.io]
    verbs: [get]
  # To begin a switchover when a node is cordoned.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
# Source: quorate/templates/worker.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-worker
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, upgrades, stagingcopies]
    verbs: [get, list, patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [presets]
    verbs: [get, list]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters]
    verbs: [create]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores]
    verbs: [create]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups]
    verbs: [create]
  # To delete expired Backups and finished drills.
  - apiGroups: [quorate.io]
    resources: [backups, restores]
    verbs: [delete]
  - apiGroups: [quorate.io]
    resources: [users, databases, topics]
    verbs: [list]
  # To check the uid before a write.
  - apiGroups: [quorate.io]
    resources: [users, databases, topics]
    verbs: [get]
  # For deletionPolicy: Delete.
  - apiGroups: [quorate.io]
    resources: [databases, topics]
    verbs: [patch]
  # The reconcile of their cluster writes it.
  - apiGroups: [quorate.io]
    resources: [users/status, databases/status, topics/status]
    verbs: [patch]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdbackups/finalizers, etcdrestores/finalizers]
    verbs: [update]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [quorate.io]
    resources: [redises/finalizers, postgreses/finalizers, mongodbs/finalizers, zookeepers/finalizers, kafkas/finalizers, cassandras/finalizers, nats/finalizers, apps/finalizers, backups/finalizers, restores/finalizers, presets/finalizers, upgrades/finalizers, stagingcopies/finalizers]
    verbs: [update]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/finalizers, mysqlbackups/finalizers, mysqlbackupschedules/finalizers, mysqlrestores/finalizers]
    verbs: [update]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, services]
    verbs: [create, delete, get, list, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, get, list, patch]
  # To resize a pod in place, from Kubernetes 1.33 on.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  # For passwords and binding Secrets. Their names are not known in advance. Secrets are never listed or watched.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, get, patch]
  # For spec.networkPolicy. An adoption lists them, to check that clients can reach the cluster.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [create, delete, get, list, patch]
  # To scale the source of spec.source.adopt to zero.
  - apiGroups: [apps]
    resources: [statefulsets, deployments]
    verbs: [get, patch]
  # To keep the DNS names of its headless Service.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [create, delete, get, list, patch]
  # The same for kube-dns. OwnerReferencesPermissionEnforcement asks for delete.
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [delete, get, patch]
  # OpenShift asks for this if an endpoint is a cluster IP.
  - apiGroups: [""]
    resources: [endpoints/restricted]
    verbs: [create]
  # OpenShift asks for this if an endpoint is a cluster IP.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices/restricted]
    verbs: [create]
  # To apply settings that a cluster keeps in a ConfigMap.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  # For backups of the type snapshot.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [create, delete, get, list, patch]
  # For clusters whose certificates cert-manager issues.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [create, delete, get, patch]
  # To report why an issuer has not issued a certificate.
  - apiGroups: [cert-manager.io]
    resources: [certificaterequests]
    verbs: [get]
  # To report why a pod does not start or a volume does not expand.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  # To record the resource usage of members.
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [list]
  # To know the zones of members, and which nodes are cordoned or lost.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  # To find the node or zone of a volume.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # To tell which NetworkPolicies select the namespace of an adoption.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
---
# Source: quorate/templates/observer.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-observer
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: observer
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-observer
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/watcher.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-watcher
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: watcher
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-watcher
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/worker.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-worker
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-worker
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/logins.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-quorate-logins
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: logins
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups:
    - ""
    resourceNames:
    - quorate-nats-login
    - quorate-redis-login
    resources:
    - secrets
    verbs:
    - get
    - patch
---
# Source: quorate/templates/standby.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: leader
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [quorate-leader]
    verbs: [get, patch]
  # To recreate a deleted Lease.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
# Source: quorate/templates/logins.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-quorate-logins
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: logins
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate-quorate-logins
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/standby.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: leader
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate-quorate-leader
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/nats.yaml
apiVersion: v1
kind: Service
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  # Keeps the server reachable while the operator container in its pod is not ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: operator
  ports:
    - name: nats
      port: 4222
      targetPort: nats
      protocol: TCP
      # A mesh would otherwise wait for the client's first bytes, but NATS speaks first.
      appProtocol: tcp
---
# Source: quorate/templates/standby.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/component: standby
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/component: standby
        app.kubernetes.io/version: "0.6.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        checksum/config: 9612eb0e7ef4b63373808bb4ed80b69e75b3f15afe4d9099c33f4e717781db40
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      enableServiceLinks: false
      serviceAccountName: quorate-standby
      automountServiceAccountToken: true
      affinity:
        # Preferred, so that one node is enough. The scheduler also keeps those pods away from this one.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
                    app.kubernetes.io/instance: quorate
                  matchExpressions:
                    - key: app.kubernetes.io/component
                      operator: In
                      values: [operator, nats, redis]
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
                    app.kubernetes.io/instance: quorate
                  matchExpressions:
                    - key: app.kubernetes.io/component
                      operator: In
                      values: [operator, nats, redis]
      containers:
        - name: operator
          image: "quorate:0.6.0"
          imagePullPolicy: IfNotPresent
          command: [node, --max-semi-space-size=4, /app/services/operator/main.ts]
          env:
            - { name: NODE_COMPILE_CACHE, value: /app/compiled }
            - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
            - { name: MALLOC_ARENA_MAX, value: "1" }
            - name: QUORATE_KUBE
              value: "local"
            - name: QUORATE_KUBE_REQUESTS_PER_SECOND
              value: "200"
            - name: QUORATE_KUBE_BURST
              value: "400"
            - name: LOG_LEVEL
              value: info
            - name: QUORATE_HTTP_PORT
              value: "8080"
            - name: NATS_URL
              value: "nats://127.0.0.1:4223"
            - name: NATS_USER
              value: quorate
            - name: QUORATE_NATS_LOGIN
              value: quorate/quorate-nats-login
            - name: QUORATE_NATS_RELAY_PORT
              value: "4222"
            - name: QUORATE_REDIS_LOGIN
              value: quorate/quorate-redis-login
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: standby
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4223,127.0.0.1:6379"
            - name: QUORATE_MAIN_NATS_URL
              value: nats://quorate-nats:4222
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.6.0"
            - name: QUORATE_NAMESPACE
              value: "quorate"
            - name: QUORATE_CLUSTER_DOMAIN
              value: "cluster.local"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            # It listens only on 127.0.0.1. The CLI looks for a pod that declares this port.
            - name: nats-relay
              containerPort: 4222
              protocol: TCP
          # Startup can take a minute on a busy node, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
          resources:
            limits:
              cpu: "2"
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - QUOTED_PASSWORD="'$PASSWORD'" GOMEMLIMIT=$((LIMIT_MIB * 4 / 5))MiB exec nats-server
              --config /etc/nats/nats.conf
          env:
            - name: LIMIT_MIB
              valueFrom:
                resourceFieldRef: { resource: limits.memory, divisor: 1Mi }
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-nats-login
                  key: password
          ports:
            - name: nats
              containerPort: 4223
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: nats-scratch
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.17-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |-
              exec redis-server - "$@" <<END
              requirepass '$PASSWORD'
              END
            - sh
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --save
            - ""
            - --maxmemory-policy
            - noeviction
            - --hz
            - "1"
            - --protected-mode
            - "yes"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-redis-login
                  key: password
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: redis-scratch
              mountPath: /data
            - name: redis-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      volumes:
        - name: nats-scratch
          emptyDir: {}
        - name: nats-no-token
          emptyDir: {}
        - name: nats-config
          configMap:
            name: quorate-nats
        - name: redis-scratch
          emptyDir: {}
        - name: redis-no-token
          emptyDir: {}
---
# Source: quorate/templates/operator.yaml
# A Deployment may start a new pod before the old one terminates, and two servers must never write to one PVC.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-operator
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 1
  serviceName: quorate-operator
  # Lets a corrected value replace a pod that never became ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/component: operator
        app.kubernetes.io/version: "0.6.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        # Restarts the pod when the config changes.
        checksum/config: 9612eb0e7ef4b63373808bb4ed80b69e75b3f15afe4d9099c33f4e717781db40
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      enableServiceLinks: false
      serviceAccountName: quorate-worker
      automountServiceAccountToken: true
      affinity:
        # When `size` changes in either direction, the new pods wait for the old ones to terminate. So two servers never share
        # the PVC, and two queues never dispatch the same cluster. The topology key has the same value on all nodes.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/os
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: quorate
                  app.kubernetes.io/instance: quorate
                matchExpressions:
                  - key: app.kubernetes.io/component
                    operator: In
                    values: [nats, redis, worker]
      initContainers:
        # Some volumes ignore fsGroup and are owned by root.
        - name: chown
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          # An NFS server may refuse chown. A world-writable volume works without it.
          command: [sh, -c, "chown 65532:65532 /data || true"]
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          volumeMounts:
            - name: nats-claim
              mountPath: /data
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      containers:
        - name: operator
          image: "quorate:0.6.0"
          imagePullPolicy: IfNotPresent
          command: [node, --max-semi-space-size=4, /app/services/operator/main.ts]
          env:
            - { name: NODE_COMPILE_CACHE, value: /app/compiled }
            - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
            - { name: MALLOC_ARENA_MAX, value: "1" }
            - name: QUORATE_KUBE
              value: "local"
            - name: QUORATE_KUBE_REQUESTS_PER_SECOND
              value: "200"
            - name: QUORATE_KUBE_BURST
              value: "400"
            - name: LOG_LEVEL
              value: info
            - name: QUORATE_HTTP_PORT
              value: "8080"
            - name: NATS_URL
              value: "nats://127.0.0.1:4223"
            - name: NATS_USER
              value: quorate
            - name: QUORATE_NATS_LOGIN
              value: quorate/quorate-nats-login
            - name: QUORATE_NATS_RELAY_PORT
              value: "4222"
            - name: QUORATE_REDIS_LOGIN
              value: quorate/quorate-redis-login
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: main
            - name: QUORATE_POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4223,127.0.0.1:6379"
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.6.0"
            - name: QUORATE_NAMESPACE
              value: "quorate"
            - name: QUORATE_CLUSTER_DOMAIN
              value: "cluster.local"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            # It listens only on 127.0.0.1. The CLI looks for a pod that declares this port.
            - name: nats-relay
              containerPort: 4222
              protocol: TCP
          # Startup can take a minute on a busy node, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
          resources:
            limits:
              cpu: "2"
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - QUOTED_PASSWORD="'$PASSWORD'" GOMEMLIMIT=$((LIMIT_MIB * 4 / 5))MiB exec nats-server
              --config /etc/nats/nats.conf
          env:
            - name: LIMIT_MIB
              valueFrom:
                resourceFieldRef: { resource: limits.memory, divisor: 1Mi }
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-nats-login
                  key: password
          ports:
            - name: nats
              containerPort: 4223
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: nats-claim
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.17-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |-
              exec redis-server - "$@" <<END
              requirepass '$PASSWORD'
              END
            - sh
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --save
            - ""
            - --maxmemory-policy
            - noeviction
            - --hz
            - "1"
            - --protected-mode
            - "yes"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-redis-login
                  key: password
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: redis-scratch
              mountPath: /data
            - name: redis-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      volumes:
        - name: nats-claim
          persistentVolumeClaim:
            claimName: quorate-nats
        - name: nats-no-token
          emptyDir: {}
        - name: nats-config
          configMap:
            name: quorate-nats
        - name: redis-scratch
          emptyDir: {}
        - name: redis-no-token
          emptyDir: {}
---
# Source: quorate/templates/standby.yaml
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchExpressions:
        - key: quorate.io/adopt-into
          operator: Exists
    resourceRules:
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["services"]
        operations: ["UPDATE","DELETE"]
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["secrets","persistentvolumeclaims"]
        operations: ["DELETE"]
      - apiGroups: ["apps"]
        apiVersions: ["*"]
        resources: ["statefulsets","deployments"]
        operations: ["UPDATE","DELETE"]
  # It guards against Helm and GitOps controllers, and is no access control: whoever may edit an object may remove its label.
  matchConditions:
    - name: is-adopted
      expression: "'quorate.io/adopt-into' in oldObject.metadata.?labels.orValue({})"
    - name: not-by-quorate
      expression: "request.operation == 'DELETE' || request.?options.?fieldManager.orValue('') != 'quorate'"
  variables:
    - name: isWorkload
      expression: "request.kind.group == 'apps'"
    - name: remedy
      expression: >-
        ', because ' + oldObject.metadata.labels['quorate.io/adopt-into'] + ' has adopted it. Remove the old database from its chart
        or repository. For Helm, run "quorate adopt" again before that. To lift this guard, remove the label quorate.io/adopt-into'
  validations:
    - expression: >-
        request.operation != 'DELETE' || has(namespaceObject.metadata.deletionTimestamp)
        || (variables.isWorkload && oldObject.spec.replicas == 0)
      messageExpression: "'it must not be deleted' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || variables.isWorkload
        || !('quorate.io/cluster' in oldObject.spec.?selector.orValue({}) || 'quorate.io/leads-to' in oldObject.metadata.?annotations.orValue({}))
        || (object.spec.?selector.orValue({}) == oldObject.spec.?selector.orValue({})
        && object.spec.?ports.orValue([]).map(p, p.targetPort) == oldObject.spec.?ports.orValue([]).map(p, p.targetPort))
      messageExpression: "'its selector and target ports must stay' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || !variables.isWorkload || object.spec.replicas == 0 || oldObject.spec.replicas > 0
        || !('quorate.io/before-adoption' in oldObject.metadata.?annotations.orValue({}))
      messageExpression: "'it has outdated data and must stay at zero replicas' + variables.remedy"
      reason: Forbidden
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: ["*"]
        resources: [etcdclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [redises]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [postgreses]
        operations: ["DELETE"]
      - apiGroups: [mysql.oracle.com]
        apiVersions: ["*"]
        resources: [mysqlclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [mongodbs]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [zookeepers]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [kafkas]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [cassandras]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [nats]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [apps]
        operations: ["DELETE"]
  validations:
    # A terminating namespace loses its pods and PVCs anyway, and would never go.
    - expression: "!oldObject.spec.?deletionProtection.orValue(false) || has(namespaceObject.metadata.deletionTimestamp)"
      message: spec.deletionProtection is true. Set it to false first
      reason: Forbidden
---
# Source: quorate/templates/user-secrets-policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-user-secrets
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: user-secrets
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: ["quorate.io"]
        apiVersions: ["*"]
        resources: ["users"]
        operations: ["CREATE","UPDATE"]
  validations:
    # Quorate copies the value into the User's binding. Any other edit of the spec could send it to another cluster.
    - expression: >-
        !has(object.spec.secret) || (oldObject != null && oldObject.spec == object.spec)
        || authorizer.group('').resource('secrets').namespace(request.namespace).name(object.spec.secret).check('get').allowed()
      message: "policies.forbidBorrowedSecrets: you may not read the Secret in spec.secret. Remove it, and Quorate generates a password"
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-adoption-guard
  validationActions: [Deny]
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-deletion-protection
  validationActions: [Deny]
---
# Source: quorate/templates/user-secrets-policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-user-secrets
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: user-secrets
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-user-secrets
  validationActions: [Deny]
