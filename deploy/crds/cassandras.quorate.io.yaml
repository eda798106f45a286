# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cassandras.quorate.io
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
          description: A cluster of Cassandra, kept running by Quorate.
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
                  default: 5.0.9
                  description: 'The version of Cassandra, e.g. "5.0.9": the tag of the image.'
                  type: string
                  pattern: ^(4\.1|([5-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/cassandra
                  description: The image without its tag.
                  type: string
                members:
                  default: 3
                  description: How many members there are. One joins or leaves at a time, and gets or gives its share of the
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
                        description: What Cassandra calls it.
                      nodeSelector:
                        description: "Its members run on nodes with these labels, e.g. {topology.kubernetes.io/zone: eu-1a}."
                        type: object
                        additionalProperties:
                          type: string
                    required:
                      - name
                  description: Members are dealt out over these, and copies of a row are in different ones. A cluster has racks
                    from its beginning, or never. More can be added.
                storage:
                  default:
                    size: 10Gi
                  description: The volume of each member.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: How much each member has.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: The storage class; that of the Kubernetes cluster if absent.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: How long the volumes stay when the cluster is deleted, e.g. "12h"; 0 deletes them at once.
                        Applied again within that time, it has its data. A day if absent.
                      x-kubernetes-int-or-string: true
                config:
                  description: "Settings of Cassandra, as in cassandra.yaml, e.g. {concurrent_writes: 64}. Members restart for
                    them, one after another."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  default: {}
                  description: That of the user "app", who may make keyspaces. It is in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: The Secret that has it, as "password". If absent, one is made.
                      type: string
                      minLength: 1
                users:
                  description: Users beside "app". They may do what "app" grants them.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                        description: The name that it comes with.
                      secret:
                        type: string
                        minLength: 1
                        description: The Secret that has its password, as "password". When it changes there, it is changed here.
                    required:
                      - name
                      - secret
                repairEvery:
                  default: 7d
                  description: How often each member compares its data with the others, e.g. "7d"; 0 leaves that to you. Rows
                    that were deleted can come back where it takes longer than gc_grace_seconds, ten days.
                  x-kubernetes-int-or-string: true
                tls:
                  description: Members speak TLS, to each other and to clients. Their certificates are made and renewed.
                  type: object
                  properties:
                    issuerRef:
                      description: The issuer of cert-manager that makes the certificates. Without it, Quorate makes an authority of
                        its own for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Its name.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: The API group of that kind.
                          type: string
                      required:
                        - name
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long clients may still connect without it after
                        the Secret <name>-app has changed, e.g. "10m". Two minutes if absent.'
                      x-kubernetes-int-or-string: true
                backup:
                  type: object
                  properties:
                    to:
                      type: object
                      properties:
                        s3:
                          description: Amazon S3, or any store that speaks as it does.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: The name of the bucket.
                            prefix:
                              description: A folder in it, below which everything is kept.
                              type: string
                            region:
                              description: Its region; us-east-1 if absent.
                              type: string
                            endpoint:
                              description: The store's address, where it is not Amazon's.
                              type: string
                              format: uri
                            forcePathStyle:
                              description: Whether the bucket is named in the path and not in the host name, as many other stores need it.
                              type: boolean
                            secret:
                              description: The name of a Secret in the same namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
                              type: string
                              minLength: 1
                          required:
                            - bucket
                        azure:
                          description: Azure Blob Storage.
                          type: object
                          properties:
                            container:
                              type: string
                              minLength: 3
                              description: The name of the container.
                            prefix:
                              description: A folder in it, below which everything is kept.
                              type: string
                            endpoint:
                              description: The store's address, where it is not Azure's own.
                              type: string
                              format: uri
                            secret:
                              description: The name of a Secret in the same namespace, with AZURE_STORAGE_ACCOUNT and AZURE_STORAGE_KEY.
                              type: string
                              minLength: 1
                          required:
                            - container
                        gcs:
                          description: Google Cloud Storage.
                          type: object
                          properties:
                            bucket:
                              type: string
                              minLength: 3
                              description: The name of the bucket.
                            prefix:
                              description: A folder in it, below which everything is kept.
                              type: string
                            endpoint:
                              description: The store's address, where it is not Google's own.
                              type: string
                              format: uri
                            secret:
                              description: The name of a Secret in the same namespace, with credentials.json, the key of a service account.
                              type: string
                              minLength: 1
                          required:
                            - bucket
                        claim:
                          description: A PersistentVolumeClaim, for a first try without a store.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: The name of a claim in the same namespace, which has to be there.
                            prefix:
                              description: A folder in it, below which everything is kept.
                              type: string
                          required:
                            - name
                      description: Where backups are kept.
                    encryption:
                      description: A key with which backups are encrypted before they leave the cluster. Whoever loses it, loses
                        them.
                      type: object
                      properties:
                        secret:
                          type: string
                          minLength: 1
                          description: The name of a Secret whose entry "key" holds it, as `age-keygen` writes it.
                      required:
                        - secret
                    schedule:
                      description: "When backups are made, as cron writes it: minute, hour, day, month, day of the week. Without it,
                        only when somebody creates a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: How many backups of the schedule stay, e.g. 7, or for how long, e.g. 30d. An older one is deleted
                        once a newer one is safe.
                      x-kubernetes-int-or-string: true
                    drill:
                      description: "How often the latest backup is restored into a cluster of one member, read, and thrown away:
                        only so is it known to be good."
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                  required:
                    - to
                  description: Backups of this cluster.
                pod:
                  type: object
                  properties:
                    labels:
                      description: Labels added to each member pod. Reserved are "app.kubernetes.io/managed-by", "quorate.io/…".
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Only nodes with these labels run members.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Never two members of this cluster on one node. It adds a required pod anti-affinity by host name.
                        Without it, members only prefer different nodes and zones.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: How the member pods are spread, as in a pod. It replaces the default spreading over nodes and
                        zones.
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
                      description: Environment of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: The name of the variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Secrets with which the image is pulled, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                  description: How the pods of the members are made.
                preset:
                  description: A Preset of this namespace. It fills in what is not set here, once, and limits what may be set.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long a member on a NotReady node is waited for before it is replaced, e.g. "1h". 30 minutes
                    if absent. With "never", not even a member whose node is deleted is replaced without a
                    request.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: While true, Quorate leaves everything of this cluster as it is.
                  type: boolean
            status:
              type: object
              properties:
                conditions:
                  description: What holds at present, one entry a type.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Available: clients are served. Recovering, Scaling, Upgrading: Quorate is at it. SpecApplied:
                          False names the fields that running members were not made with. Degraded: something
                          hinders the cluster. SurvivesNodeLoss, SurvivesZoneLoss: False names the node or
                          zone whose loss would stop it. VersionSupported: False if the version is end of
                          life. Returned: it began with the data of a deleted cluster of its name. Blocked:
                          Quorate cannot or will not go on."
                      status:
                        type: string
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                        description: Whether the condition holds.
                      reason:
                        description: The situation in one word.
                        type: string
                      message:
                        description: The situation in one sentence.
                        type: string
                      lastTransitionTime:
                        description: Since when the status is what it is.
                        type: string
                      lastUpdateTime:
                        description: When anything of this condition changed last.
                        type: string
                      observedGeneration:
                        description: The generation of the resource that this was seen for.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                blocked:
                  description: Why Quorate does not go on; absent while it does.
                  type: object
                  properties:
                    rule:
                      type: string
                      description: The rule that stands in the way.
                    evidence:
                      type: string
                      description: What was seen.
                    action:
                      type: string
                      description: What a person can do.
                    loss:
                      description: "What is lost for good, where the cluster can go on without it: as the annotation
                        quorate.io/accept-loss names it to accept that."
                      type: string
                    since:
                      type: string
                      description: Since when it is blocked for this reason.
                  required:
                    - rule
                    - evidence
                    - action
                    - since
                observedGeneration:
                  description: The generation of the resource that this status is about.
                  type: integer
                  format: int64
                phase:
                  description: Creating until it serves for the first time; Failed while it has ceased to; else Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                members:
                  description: The members by name.
                  type: object
                  properties:
                    ready:
                      description: Members that serve.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that do not, or not yet.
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
                            description: Its name.
                          node:
                            type: string
                            description: Its node.
                          zone:
                            description: The zone of its node.
                            type: string
                        required:
                          - name
                          - node
                      description: The members that have a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Its name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "If it is lost: the cluster serves on with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "If it is drained: members are evicted, leadership moves too, the drain waits for the PDB, or the
                              cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: The nodes that have members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Its name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "If it is lost: the cluster serves on with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: The zones that have members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Where the members run, and what the loss of each node and zone would do.
                readyMembers:
                  description: How many members are ready.
                  type: integer
                  format: int64
                currentVersion:
                  description: The version that all members have at least.
                  type: string
                targetVersion:
                  description: The version being upgraded to; absent when none is.
                  type: string
                serviceName:
                  description: The service for clients.
                  type: string
                binding:
                  description: The Secret that tells applications how to connect.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Its name.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members wanted.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that serve.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: The version that runs.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
