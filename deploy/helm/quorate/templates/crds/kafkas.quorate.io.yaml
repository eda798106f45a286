# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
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
          description: A cluster of Kafka in KRaft mode, kept running by Quorate.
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
                  default: 4.4.0
                  description: 'The version of Kafka, e.g. "4.4.0": the tag of the image.'
                  type: string
                  pattern: ^(3\.9|([4-9]|[1-9][0-9]+)\.[0-9]+)\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                featuresAfter:
                  default: 1d
                  description: How long all members run a new version before its features are used, e.g. "1d". Until then you
                    can go back to the version of before.
                  x-kubernetes-int-or-string: true
                image:
                  default: docker.io/apache/kafka
                  description: The image without its tag.
                  type: string
                members:
                  default: 3
                  description: How many brokers there are. Without spec.controllers each is a controller, too, and up to five of
                    them vote.
                  type: integer
                  minimum: 1
                  maximum: 50
                  format: int32
                controllers:
                  type: object
                  properties:
                    members:
                      default: 3
                      description: "How many there are: 1, 3 or 5. All of them vote."
                      type: integer
                      minimum: 1
                      maximum: 5
                      format: int32
                    storage:
                      default:
                        size: 5Gi
                      description: The volume of each controller.
                      type: object
                      properties:
                        size:
                          default: 5Gi
                          description: How much each controller has.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: The storage class; that of the brokers if absent.
                          type: string
                          minLength: 1
                    pod:
                      description: Fields that they have in place of those in spec.pod.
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
                  description: Controllers with pods of their own. spec.members are brokers alone then. A cluster has them from
                    its beginning, or never.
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
                moveRate:
                  default: 50Mi
                  description: How much a second each member sends and receives at most for partitions that move from one member
                    to another. "0" pauses that.
                  type: string
                  pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                config:
                  description: "Settings of Kafka, as in server.properties, e.g. {log.retention.hours: 24}. Members restart for
                    them, one after another."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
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
                externalAccess:
                  description: Clients outside the Kubernetes cluster reach each member, by a service of its own. They need a
                    password, so there must be spec.users.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: "Of the services: each member has a load balancer, or a port of all nodes."
                    host:
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      description: What clients outside call it. With NodePort, a name or address of the nodes. With LoadBalancer,
                        each member has a name below this one, e.g. shop-1.db.example.com.
                    annotations:
                      description: Annotations of these services, e.g. the one by which your cloud makes a load balancer internal.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                    - host
                topics:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: The name of the topic.
                      partitions:
                        default: 1
                        description: How many partitions it has. More can be added, and none taken away.
                        type: integer
                        minimum: 1
                        maximum: 10000
                        format: int32
                      copies:
                        description: "How many copies of each partition it is made with: three if absent, or as many as there are
                          members."
                        type: integer
                        minimum: 1
                        format: int64
                      config:
                        description: "Settings of the topic, e.g. {retention.ms: 86400000}."
                        type: object
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                    required:
                      - name
                  description: Topics that are made, and kept as they are described here. One that you take out of the list
                    stays, with its messages.
                password:
                  description: That of the user "app", where there is spec.users. It is in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: The Secret that has it, as "password". If absent, one is made.
                      type: string
                      minLength: 1
                users:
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
                      reads:
                        description: Topics that it may read. "shop*" are all whose names begin with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      writes:
                        description: Topics that it may write to, and make. "shop*" are all whose names begin with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                      groups:
                        description: Its consumer groups, and the ids of its transactions. If absent, those that begin with its own
                          name. "shop*" are all whose names begin with "shop".
                        type: array
                        items:
                          type: string
                          pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    required:
                      - name
                      - secret
                  description: Users beside "app", who may do everything. With this field, even if the list is empty, nobody
                    comes without a password. It needs spec.tls.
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
{{- end }}
