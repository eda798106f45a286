# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: zookeepers.quorate.io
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
