# Quorate with NATS and Redis of its own, for a first try: kubectl apply -f quorate.yaml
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
      app.kubernetes.io/part-of: quorate-services
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics, and the kubelet's probes where the network plugin counts them.
    - ports:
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
    # The API server has no labels to know it by.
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
        - port: 4222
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
    app.kubernetes.io/version: "0.2.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: standby
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # The members of the database clusters. Each database has ports of its own.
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
    app.kubernetes.io/version: "0.2.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # The members of the database clusters. Each database has ports of its own.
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
    app.kubernetes.io/version: "0.2.0"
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
        - port: 4222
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
automountServiceAccountToken: false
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
    app.kubernetes.io/version: "0.2.0"
data:
  nats.conf: |
    port: 4222
    http_port: 8222
    jetstream {
      store_dir: /data
      # The streams reserve 2112 MB. Left to itself, NATS takes a share of the disk that is free when it starts, which is
      # less with every message stored, until the streams that it had no longer fit.
      max_file_store: 2560MB
    }
---
# Source: quorate/templates/nats.yaml
# Not of the StatefulSet's own, whose templates for claims can never change.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.2.0"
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
          description: Any ordered set of pods with names and volumes of their own, kept running by Quorate.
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
                  description: How many there are. Their names are <name>-0, <name>-1 and so on.
                  type: integer
                  minimum: 0
                  maximum: 1000
                  format: int32
                image:
                  type: string
                  minLength: 1
                  description: The image of the members, with its tag.
                command:
                  description: What they run; if absent, what the image runs.
                  minItems: 1
                  type: array
                  items:
                    type: string
                ports:
                  default:
                    client: 80
                  description: Where members listen, by the name of the port.
                  type: object
                  properties:
                    client:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      description: Where clients come to.
                      format: int32
                  required:
                    - client
                  x-kubernetes-preserve-unknown-fields: true
                storage:
                  description: A volume for each member, which it keeps for life. Without it there is a folder that ends with
                    the pod.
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
                    path:
                      default: /data
                      description: The folder that it is seen at.
                      type: string
                      pattern: ^\/
                ready:
                  description: "How a member tells that it is ready, as the readinessProbe of a container: {exec: {command:
                    […]}} or {httpGet: {path: /, port: client}}."
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                role:
                  description: A command that prints in its last line what the member is, e.g. `primary`. `quorate status` shows
                    it, and a `primary` or `leader` is restarted last.
                  minItems: 1
                  type: array
                  items:
                    type: string
                leave:
                  description: "A command that says whether the member may stop or restart now: 0 is yes, any other exit code is
                    no, and its last line says why."
                  minItems: 1
                  type: array
                  items:
                    type: string
                save:
                  description: A program of the image, with its arguments, that writes a backup of the member at the address
                    $(MEMBER) to its standard output. It runs in the pod of the backup, and is no script.
                  minItems: 1
                  type: array
                  items:
                    type: string
                load:
                  description: A command that reads such a backup from its standard input, and puts it on the volume. It runs
                    there before a restored member starts.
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
                paused:
                  default: false
                  description: While true, Quorate leaves everything of this cluster as it is.
                  type: boolean
              required:
                - image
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
          description: A backup of a cluster. It is made once, when the resource is created.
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
                      description: Its kind, as its resource says it.
                    name:
                      type: string
                      minLength: 1
                      description: Its name, in the same namespace.
                  required:
                    - kind
                    - name
                  description: The cluster whose data is kept.
                member:
                  description: The name of a member. What it has is kept, also where it does not reach the others any more. This
                    is the last resort where a majority is lost for good.
                  type: string
                  minLength: 1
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
                keep:
                  description: How many backups of the cluster stay where this one is kept (7), or for how long (30d). Older
                    ones are deleted once this one is safe. Only backups that have this field themselves are
                    ever deleted.
                  x-kubernetes-int-or-string: true
                extra:
                  description: It takes no place of those that "keep" counts, and goes as soon as so many newer ones are there.
                  type: boolean
              required:
                - cluster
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
                        description: Complete (it was kept, and read back) or Failed (it will not be tried again).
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
                state:
                  description: How far it is.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Complete
                    - Failed
                size:
                  description: "How large it is: so far, or in all."
                  type: string
                sizeBytes:
                  description: The same in bytes.
                  type: integer
                  format: int64
                location:
                  description: Its folder where it is kept.
                  type: string
                clusterVersion:
                  description: The version of the database that it was made with.
                  type: string
                completedAt:
                  description: When it was complete.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.cluster.kind
          description: The kind of the cluster.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: The cluster whose data is kept.
        - name: State
          type: string
          jsonPath: .status.state
          description: How far it is.
        - name: Size
          type: string
          jsonPath: .status.size
          description: How large it is.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
          description: "Backups of a cluster of etcd, wherever that runs: one, or one after another."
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
                  description: Amazon S3, or a store that speaks as it does.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    awsSecret:
                      description: "The name of a Secret: credentials and config, as the files of the AWS tools are. Without it, the
                        surroundings let us in."
                      type: string
                    endpoint:
                      description: The address of a store that speaks as Amazon's does.
                      type: string
                    forcePathStyle:
                      description: Whether the bucket is named in the path and not in the host name.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    absSecret:
                      description: "The name of a Secret: storage-account, storage-key and, if it is not the public one, cloud."
                      type: string
                    endpoint:
                      description: The store's address, where it is not Azure's own.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    gcpSecret:
                      description: "The name of a Secret: access-token or credentials.json. Without it, the surroundings let us in."
                      type: string
                    endpoint:
                      description: The store's address, where it is not Google's own.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    ossSecret:
                      description: "The name of a Secret: accessKeyID and accessKeySecret."
                      type: string
                    endpoint:
                      description: The address of its region; that of Hangzhou, if absent.
                      type: string
                  required:
                    - path
                etcdEndpoints:
                  minItems: 1
                  type: array
                  items:
                    type: string
                    minLength: 1
                  description: The addresses of members of one cluster, e.g. "http://example-client:2379".
                storageType:
                  type: string
                  enum:
                    - S3
                    - ABS
                    - GCS
                    - OSS
                  description: Which of s3, abs, gcs and oss says where it is.
                clientTLSSecret:
                  description: "With what to come to members: etcd-client.crt, etcd-client.key and etcd-client-ca.crt."
                  type: string
                backupPolicy:
                  description: When backups are made, and how many stay.
                  type: object
                  properties:
                    timeoutInSecond:
                      default: 0
                      description: "How long an attempt may take; 0: as long as it needs."
                      type: integer
                      minimum: 0
                      format: int64
                    backupIntervalInSecond:
                      default: 0
                      description: "A backup is made each time that this has passed; 0: once, and now."
                      type: integer
                      minimum: 0
                      format: int64
                    maxBackups:
                      default: 0
                      description: "So many of those made again and again stay; 0: all."
                      type: integer
                      minimum: 0
                      format: int64
              required:
                - etcdEndpoints
                - storageType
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
                        description: Complete (it was kept, and read back) or Failed.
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
                succeeded:
                  description: Whether the last backup was made.
                  type: boolean
                Reason:
                  description: Why it was not.
                  type: string
                etcdVersion:
                  description: The version of etcd that the last one was made with.
                  type: string
                etcdRevision:
                  description: The revision that it has at least.
                  type: integer
                  format: int64
                lastSuccessDate:
                  description: When it was complete.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Succeeded
          type: boolean
          jsonPath: .status.succeeded
          description: Whether the last backup was made.
        - name: Last
          type: date
          jsonPath: .status.lastSuccessDate
          description: When the last one was complete.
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
          description: A cluster of etcd, the consistent key-value store, kept running by Quorate.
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
                  description: "The number of members wanted, 1 to 7. Odd numbers survive more: 3 lose one, 5 lose two."
                  format: int32
                repository:
                  default: quay.io/coreos/etcd
                  description: The image of the members without its tag; the tag is "v" and the version.
                  type: string
                version:
                  default: 3.6.14
                  description: The version of etcd, e.g. "3.6.14".
                  type: string
                  pattern: ^v?[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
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
                storage:
                  description: Of the claims that are made by pod.persistentVolumeClaimSpec.
                  type: object
                  properties:
                    keepAfterDelete:
                      description: How long the volumes stay when the cluster is deleted, e.g. "12h"; 0 deletes them at once.
                        Applied again within that time, it has its data. A day if absent.
                      x-kubernetes-int-or-string: true
                config:
                  description: "Settings of etcd, by the names of its flags, e.g. {quota-backend-bytes: 8589934592}. A change
                    restarts one member after another."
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
                TLS:
                  description: Members speak TLS, with certificates that you give. Use tls to have them made.
                  type: object
                  properties:
                    static:
                      description: Secrets of this namespace.
                      type: object
                      properties:
                        member:
                          description: What members have.
                          type: object
                          properties:
                            peerSecret:
                              description: "Between members: peer.crt, peer.key and peer-ca.crt."
                              type: string
                              minLength: 1
                            serverSecret:
                              description: "For clients: server.crt, server.key and server-ca.crt, which checks the certificates of
                                clients."
                              type: string
                              minLength: 1
                        operatorSecret:
                          description: "With which Quorate comes to members: etcd-client.crt, etcd-client.key and etcd-client-ca.crt. It
                            goes with serverSecret."
                          type: string
                          minLength: 1
                pod:
                  type: object
                  properties:
                    labels:
                      description: Labels added to each member pod. Reserved are "app", "etcd_…", "app.kubernetes.io/managed-by",
                        "quorate.io/…".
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
                    etcdEnv:
                      description: Environment of the etcd container; ETCD_… variables configure etcd where Quorate sets no flag.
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
                    persistentVolumeClaimSpec:
                      description: A claim of this spec is made for each member, and a member whose pod is lost returns with its
                        data. Without it a member lives as long as its pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    busyboxImage:
                      description: Accepted for compatibility; no init container is needed, so it is not used.
                      type: string
                    DNSTimeoutInSecond:
                      description: Accepted for compatibility; etcd itself waits for its name to resolve, so it is not used.
                      type: integer
                      minimum: 0
                      format: int64
                    ClusterDomain:
                      description: Appended to the members' names, e.g. "cluster.local" for
                        <member>.<cluster>.<namespace>.svc.cluster.local.
                      type: string
                      pattern: ^[a-z0-9.-]*$
                  description: How the pods of the members are made. A change reaches running members one after another, as an
                    upgrade does; resources without a restart where Kubernetes can resize a pod. Of fewer than
                    three members none is taken away for it, and the condition SpecApplied says what you can
                    do.
              required:
                - size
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
                          hinders the cluster (DatabaseFull, DataCorrupt, NodeNotReady, PodTerminating,
                          ClaimPending, Unschedulable, ImagePull, DiskFull, ContainerFailing, PodFailed,
                          CertificateExpiring or CertificateMissing). SurvivesNodeLoss, SurvivesZoneLoss:
                          False names the node or zone whose loss would stop it. VersionSupported: False if
                          the version is end of life. Returned: it began with the data of a deleted cluster of
                          its name. Blocked: Quorate cannot or will not go on (a rule of its own, or
                          QuotaExceeded, AdmissionRefused, WebhookFailed, SpecUnfit, Refused or Failing)."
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
                  description: Creating until all first members answer; Failed while quorum is lost; else Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                reason:
                  description: Why the phase is Failed.
                  type: string
                controlPaused:
                  description: Whether Quorate leaves the cluster alone because spec.paused asks it to.
                  type: boolean
                size:
                  description: The number of voting members that etcd itself lists.
                  type: integer
                  format: int64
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
                clientPort:
                  description: The port for clients.
                  type: integer
                  format: int64
                members:
                  description: The members by name.
                  type: object
                  properties:
                    ready:
                      description: Members that answer and reach quorum.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that do not answer, or do not vote yet.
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
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.size
          statusReplicasPath: .status.size
      additionalPrinterColumns:
        - name: Size
          type: integer
          jsonPath: .spec.size
          description: Members wanted.
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that answer and reach quorum.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: The version that runs.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Reason
          type: string
          jsonPath: .status.reason
          description: Why it failed.
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
                  description: Amazon S3, or a store that speaks as it does.
                  type: object
                  properties:
                    path:
                      type: string
                      pattern: ^[^/]+\/.+$
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    awsSecret:
                      description: "The name of a Secret: credentials and config, as the files of the AWS tools are. Without it, the
                        surroundings let us in."
                      type: string
                    endpoint:
                      description: The address of a store that speaks as Amazon's does.
                      type: string
                    forcePathStyle:
                      description: Whether the bucket is named in the path and not in the host name.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    absSecret:
                      description: "The name of a Secret: storage-account, storage-key and, if it is not the public one, cloud."
                      type: string
                    endpoint:
                      description: The store's address, where it is not Azure's own.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    gcpSecret:
                      description: "The name of a Secret: access-token or credentials.json. Without it, the surroundings let us in."
                      type: string
                    endpoint:
                      description: The store's address, where it is not Google's own.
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
                      description: The bucket or container, "/", and the name of the snapshot there, e.g. "backups/etcd".
                    ossSecret:
                      description: "The name of a Secret: accessKeyID and accessKeySecret."
                      type: string
                    endpoint:
                      description: The address of its region; that of Hangzhou, if absent.
                      type: string
                  required:
                    - path
                etcdCluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name, in the same namespace.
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
                  description: Which of s3, abs, gcs and oss says where it is.
              required:
                - etcdCluster
                - backupStorageType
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
                        description: Complete (the cluster serves the data of the snapshot).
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
                succeeded:
                  description: Whether the cluster serves the data of the snapshot.
                  type: boolean
                reason:
                  description: Why it does not.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Succeeded
          type: boolean
          jsonPath: .status.succeeded
          description: Whether the cluster serves the data of the snapshot.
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
          description: A replica set of MongoDB, kept running by Quorate.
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
                  default: 8.0.23
                  description: 'The version of MongoDB, e.g. "8.0.23": the tag of the image. The oldest is 4.4.2.'
                  type: string
                  pattern: ^(4\.4\.([2-9]|[1-9][0-9]+)|([5-9]|[1-9][0-9]+)\.[0-9]+\.[0-9]+)([-+.][0-9A-Za-z.+-]+)?$
                featureCompatibilityVersion:
                  description: The version whose features the members use, e.g. "7.0". As long as it stays, you can go back to
                    that version. If absent, it is raised as soon as all members run a newer one.
                  type: string
                  pattern: ^[0-9]+\.[0-9]+$
                image:
                  default: docker.io/library/mongo
                  description: The image without its tag.
                  type: string
                members:
                  default: 3
                  description: How many members there are. Three can lose one of them, five can lose two. Seven of them vote.
                  type: integer
                  minimum: 1
                  maximum: 50
                  format: int32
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
                  description: "Settings of MongoDB, as in mongod.conf, e.g. {operationProfiling: {mode: slowOp}}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  default: {}
                  description: That of the user "app", who owns the database "app". It is in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: The Secret that has it, as "password". If absent, one is made.
                      type: string
                      minLength: 1
                users:
                  description: Users beside "app". They come by way of the database "app", and may write to those that belong to
                    them.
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
                databases:
                  description: 'Databases beside "app". One that you take out stays as it is: drop it yourself.'
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                        description: The name of the database.
                      owner:
                        default: app
                        description: The user who may do everything in it.
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                    required:
                      - name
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
          description: A backup of some databases of a MySQL cluster. It is made once, when the resource is created.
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
                      description: Its name.
                  required:
                    - name
                  description: The Cluster, in the same namespace.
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
                                description: Its name.
                            required:
                              - name
                          description: The databases that are kept.
                      required:
                        - databases
                      description: The one program that there is for it.
                  required:
                    - mysqldump
                  description: What is kept.
                storageProvider:
                  type: object
                  properties:
                    s3:
                      type: object
                      properties:
                        region:
                          description: The region of the bucket; us-east-1 if absent.
                          type: string
                        endpoint:
                          description: The host name or the URL of the store, where it is not Amazon's.
                          type: string
                        bucket:
                          type: string
                          minLength: 3
                          description: The name of the bucket.
                        forcePathStyle:
                          description: Whether the bucket is named in the path and not in the host name.
                          type: boolean
                        credentialsSecret:
                          description: The Secret with accessKey and secretKey. Without it, the surroundings let us in.
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              description: Its name.
                          required:
                            - name
                      required:
                        - bucket
                      description: Amazon S3, or a store that speaks as it does.
                  required:
                    - s3
                  description: Where it is kept.
                scheduledMember:
                  description: The archived operator wrote it when it began. Quorate leaves alone what has it.
                  type: string
              required:
                - cluster
                - executor
                - storageProvider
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
                        description: Scheduled, Running, Complete (it was kept, and read back) or Failed.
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
                outcome:
                  description: What has come of it.
                  type: object
                  properties:
                    location:
                      description: The name of its file in the bucket.
                      type: string
                timeStarted:
                  description: When it began.
                  type: string
                timeCompleted:
                  description: When it was complete.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Whose data it is.
        - name: Location
          type: string
          jsonPath: .status.outcome.location
          description: The name of its file, once it is complete.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
          description: Creates backups of some databases of a MySQL cluster by a schedule.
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
                  description: When backups are made, as cron writes it, in UTC.
                backupTemplate:
                  type: object
                  properties:
                    cluster:
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Its name.
                      required:
                        - name
                      description: The Cluster, in the same namespace.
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
                                    description: Its name.
                                required:
                                  - name
                              description: The databases that are kept.
                          required:
                            - databases
                          description: The one program that there is for it.
                      required:
                        - mysqldump
                      description: What is kept.
                    storageProvider:
                      type: object
                      properties:
                        s3:
                          type: object
                          properties:
                            region:
                              description: The region of the bucket; us-east-1 if absent.
                              type: string
                            endpoint:
                              description: The host name or the URL of the store, where it is not Amazon's.
                              type: string
                            bucket:
                              type: string
                              minLength: 3
                              description: The name of the bucket.
                            forcePathStyle:
                              description: Whether the bucket is named in the path and not in the host name.
                              type: boolean
                            credentialsSecret:
                              description: The Secret with accessKey and secretKey. Without it, the surroundings let us in.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Its name.
                              required:
                                - name
                          required:
                            - bucket
                          description: Amazon S3, or a store that speaks as it does.
                      required:
                        - s3
                      description: Where it is kept.
                    scheduledMember:
                      description: The archived operator wrote it when it began. Quorate leaves alone what has it.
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
                        description: "BackedUp: how the last Backup has ended."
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
                lastBackup:
                  description: When the last Backup was due that it has created.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Schedule
          type: string
          jsonPath: .spec.schedule
          description: When backups are made.
        - name: Last
          type: date
          jsonPath: .status.lastBackup
          description: When the last one was due.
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
          description: MySQL with group replication, kept running by Quorate.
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
                  description: How many servers there are. One takes writes. 3 survive the loss of one, 5 that of two.
                  type: integer
                  minimum: 1
                  maximum: 9
                  format: int32
                version:
                  default: 8.4.2
                  description: 'The version of MySQL, e.g. "8.4.2": the tag of the image.'
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                repository:
                  default: docker.io/library/mysql
                  description: The image without its tag.
                  type: string
                imagePullSecret:
                  description: Secrets with which the image is pulled.
                  type: array
                  items:
                    type: object
                    properties: {}
                    x-kubernetes-preserve-unknown-fields: true
                baseServerId:
                  default: 1000
                  description: The number of a member is added to it, and the sum is MySQL's server_id.
                  type: integer
                  minimum: 1
                  maximum: 4294967286
                  format: int64
                multiMaster:
                  description: Whether every member takes writes. Of two that change the same row at once, one is rolled back.
                  type: boolean
                hostNetwork:
                  description: Whether members have the network of their nodes. Then each needs a node of its own, with port
                    3306.
                  type: boolean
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
                  description: The claim of each member. Its data is there again when its pod is lost.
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
                  description: "Accepted for compatibility: a backup needs no volume, so it is not used."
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
                  description: The Secret that has the password of the user root, as "password". If absent, one is made, and is
                    in the Secret <name>-app.
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                  required:
                    - name
                config:
                  description: The ConfigMap that has settings of MySQL, as "my.cnf". A change of it reaches members while they
                    run, or by restarts if MySQL needs them. Another name restarts them.
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                  required:
                    - name
                sslSecret:
                  description: "The Secret that has the certificate of all members: ca.crt, tls.crt and tls.key."
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                  required:
                    - name
                resources:
                  description: What members get of their nodes.
                  type: object
                  properties:
                    server:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    agent:
                      description: "Accepted for compatibility: there is no agent, so it is not used."
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                users:
                  description: Users beside "root". One that you take out may not come any more; what is its own stays.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 32
                        pattern: ^[a-z][a-z0-9_]*$
                        description: The name that it comes with.
                      secret:
                        type: string
                        minLength: 1
                        description: The Secret that has its password, as "password". When it changes there, it is changed here.
                    required:
                      - name
                      - secret
                databases:
                  description: "Databases that are made. One that you take out stays as it is: drop it yourself."
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                        description: The name of the database.
                      owner:
                        default: root
                        description: The user who may do everything in it.
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                    required:
                      - name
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
                    continuous:
                      default: false
                      description: "Whether all that is written is kept as well, within seconds: then a Restore can go back to any
                        moment, and not only to a backup."
                      type: boolean
                  required:
                    - to
                  description: Backups of this cluster.
                storage:
                  description: Of the claims of the members.
                  type: object
                  properties:
                    keepAfterDelete:
                      description: How long the volumes stay when the cluster is deleted, e.g. "12h"; 0 deletes them at once.
                        Applied again within that time, it has its data. A day if absent.
                      x-kubernetes-int-or-string: true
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
              x-kubernetes-preserve-unknown-fields: true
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
          description: Loads the databases of a Backup into a MySQL cluster that runs.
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
                      description: Its name.
                  required:
                    - name
                  description: The Cluster that gets the data, in the same namespace.
                backup:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                  required:
                    - name
                  description: The Backup, in the same namespace. It may be of another cluster.
                scheduledMember:
                  description: The archived operator wrote it when it began. Quorate leaves alone what has it.
                  type: string
              required:
                - cluster
                - backup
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
                        description: Scheduled, Running, Complete (the cluster has the data) or Failed.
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
                timeStarted:
                  description: When it began.
                  type: string
                timeCompleted:
                  description: When it was complete.
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup.name
          description: The backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Who gets its data.
        - name: Completed
          type: date
          jsonPath: .status.timeCompleted
          description: When the cluster had all of it.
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
          description: A cluster of NATS servers that keep streams (JetStream), kept running by Quorate.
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
                  default: 2.14.5
                  description: The version of NATS, e.g. "2.14.5".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+$
                image:
                  default: docker.io/library/nats
                  description: "The image without its tag. The tag is <version>-alpine: the start script needs a shell."
                  type: string
                members:
                  default: 3
                  description: How many servers there are. Three can lose one of them, five can lose two.
                  type: integer
                  minimum: 3
                  maximum: 5
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The volume of each member, for its streams.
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
          description: PostgreSQL with replicas, kept running by Quorate.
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
                  default: "17.12"
                  description: 'The version of PostgreSQL, e.g. "17.12": the tag of the image.'
                  type: string
                  pattern: ^[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/postgres
                  description: The image without its tag.
                  type: string
                members:
                  default: 3
                  description: How many servers there are. One takes writes, and each write is confirmed when half of the others
                    have it, too.
                  type: integer
                  minimum: 1
                  maximum: 9
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The volume of each member. Its data is there again when its pod is lost.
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
                  description: "Settings of PostgreSQL, as in postgresql.conf, e.g. {work_mem: 16MB}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  default: {}
                  description: That of the user "app", who owns the database "app". It is in the Secret <name>-app.
                  type: object
                  properties:
                    secret:
                      description: The Secret that has it, as "password". If absent, one is made.
                      type: string
                      minLength: 1
                users:
                  description: Users beside "app". One that you take out may not come any more; what is its own stays.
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
                databases:
                  description: 'Databases beside "app". One that you take out stays as it is: drop it yourself.'
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                        description: The name of the database.
                      owner:
                        default: app
                        description: The user who may do everything in it.
                        type: string
                        maxLength: 63
                        pattern: ^[a-z][a-z0-9_]*$
                    required:
                      - name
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
                    continuous:
                      default: false
                      description: "Whether all that is written is kept as well, within seconds: then a Restore can go back to any
                        moment, and not only to a backup."
                      type: boolean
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
          description: Values and limits for the clusters of its namespace that name it in spec.preset.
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
                  description: The kind of the clusters that it is for, as their resources say it.
                values:
                  default: {}
                  description: Fields of the spec of that kind. A cluster takes those that it does not set itself, once.
                  type: object
                  properties: {}
                  x-kubernetes-preserve-unknown-fields: true
                limits:
                  default: {}
                  description: What a cluster may set, by the path of the field, e.g. "storage.size". All else is free.
                  type: object
                  additionalProperties:
                    type: object
                    properties:
                      min:
                        description: 'The least: a whole number, or a quantity such as "1Gi".'
                        x-kubernetes-int-or-string: true
                      max:
                        description: The most.
                        x-kubernetes-int-or-string: true
                      oneOf:
                        description: The values that are allowed. A field with a single one cannot be changed.
                        minItems: 1
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
              required:
                - kind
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
                        description: "Available: clusters can take it."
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
                  description: Whether it fits its kind.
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
          description: The kind that it is for.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Whether it fits that kind.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
          description: A Redis Cluster, or one Redis with replicas, kept running by Quorate.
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
                  default: 8.2.9
                  description: 'The version of Redis, e.g. "8.2.9": the tag of the image.'
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/redis
                  description: The image without its tag.
                  type: string
                shards:
                  default: 3
                  description: Over how many primaries the keys are spread. With 1, there is no Redis Cluster, and any client
                    will do. It cannot become more later, nor more become 1.
                  type: integer
                  minimum: 1
                  maximum: 100
                  format: int32
                replicas:
                  default: 1
                  description: How many copies each shard has beside its primary. Without any, a lost node takes its keys out of
                    reach.
                  type: integer
                  minimum: 0
                  maximum: 5
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The volume of each member. Its data is there again when its pod is lost.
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
                  description: "Settings of Redis, as in redis.conf, e.g. {maxmemory: 2gb}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                password:
                  description: Clients need a password. It is in the Secret <name>-app. Once there is one, the cluster keeps
                    having one.
                  type: object
                  properties:
                    secret:
                      description: The Secret that has it, as "password". If absent, one is made.
                      type: string
                      minLength: 1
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
      additionalPrinterColumns:
        - name: Shards
          jsonPath: .spec.shards
          description: Shards wanted.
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
          description: Makes a cluster with the data of a backup.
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
                  description: The name of a Backup in the same namespace. Where that is gone, say "from" instead.
                  type: string
                  minLength: 1
                from:
                  description: Where a backup is whose resource is gone, e.g. with the Kubernetes cluster that it was in.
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
                    kind:
                      type: string
                      minLength: 1
                      description: The "kind" in the resource of the cluster that it is of.
                    location:
                      type: string
                      minLength: 1
                      description: The folder of the backup there, as status.location of the Backup said.
                  required:
                    - to
                    - kind
                    - location
                of:
                  description: 'The cluster whose last backup it is, or the last before "at": instead of "backup" and "from".'
                  type: object
                  properties:
                    kind:
                      type: string
                      minLength: 1
                      description: The "kind" in its resource.
                    name:
                      type: string
                      minLength: 1
                      description: Its name, in the same namespace. It may be gone by now.
                  required:
                    - kind
                    - name
                at:
                  description: The moment to go back to, e.g. "2026-12-24T10:00:00Z". The cluster has to have
                    spec.backup.continuous. If absent, the backup is restored as it is.
                  type: string
                  format: date-time
                cluster:
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      description: Its name.
                    replace:
                      default: false
                      description: Whether there may be a cluster of that name. Then the backup replaces what that has, once it was
                        read and found whole. The volumes of before stay for a day, or as long as
                        storage.keepAfterDelete of the cluster says if that is longer.
                      type: boolean
                    spec:
                      description: "The spec of a new one: other fields than those of the cluster that the backup is of, or all, if
                        that one is gone."
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                    - name
                  description: The cluster that begins with the backup.
                drill:
                  default: false
                  description: Whether this only proves that the backup can be restored. The cluster has one member, and goes as
                    soon as all that it has was read. So does this resource.
                  type: boolean
              required:
                - cluster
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
                        description: Complete (the cluster serves the data of the backup). It is False for good where the state is
                          Failed.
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
                state:
                  description: How far it is.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Complete
                    - Failed
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Backup
          type: string
          jsonPath: .spec.backup
          description: The backup.
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: The cluster that begins with it.
        - name: State
          type: string
          jsonPath: .status.state
          description: How far it is.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
          description: Brings clusters of one kind to another version, in waves. The first failure stops it.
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
                  description: The kind of the clusters, as their resources say it.
                to:
                  type: string
                  pattern: ^[0-9A-Za-z][0-9A-Za-z._+-]{0,127}$
                  description: Their new spec.version. Of a kind that has none, the tag of spec.image.
                allowMajor:
                  default: false
                  description: Clusters may go to another major version. Otherwise nothing begins if one would.
                  type: boolean
                selector:
                  default: {}
                  description: Only clusters with these labels. It chooses among those of its own namespace, and those that name
                    this in their label quorate.io/upgrades-by.
                  type: object
                  additionalProperties:
                    type: string
                waves:
                  default:
                    - 1
                    - 10%
                    - 50%
                  description: "How many have the new version after each wave: a number, or a share. A last wave takes the
                    rest."
                  maxItems: 100
                  type: array
                  items:
                    x-kubernetes-int-or-string: true
                wellFor:
                  default: 10m
                  description: How long all that have the new version must be well before the next wave begins.
                  x-kubernetes-int-or-string: true
                paused:
                  default: false
                  description: While true, no more clusters get the new version. Those that have begun go on.
                  type: boolean
              required:
                - kind
                - to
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
                        description: "Complete: all have the new version, and were well with it."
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
                state:
                  description: How far it is. Stopped and Complete are final.
                  type: string
                  enum:
                    - Waiting
                    - Running
                    - Paused
                    - Stopped
                    - Complete
                wave:
                  description: The wave that has begun last, e.g. "2 of 4".
                  type: string
                upgraded:
                  description: How many are well with the new version, e.g. "3 of 30".
                  type: string
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Kind
          type: string
          jsonPath: .spec.kind
          description: The kind of the clusters.
        - name: To
          type: string
          jsonPath: .spec.to
          description: Their new version.
        - name: State
          type: string
          jsonPath: .status.state
          description: How far it is.
        - name: Wave
          type: string
          jsonPath: .status.wave
          description: The wave that has begun last.
        - name: Upgraded
          type: string
          jsonPath: .status.upgraded
          description: Well with the new version.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Since when it exists.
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
          description: A cluster of ZooKeeper servers, kept running by Quorate.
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
                  default: 3.9.6
                  description: 'The version of ZooKeeper, e.g. "3.9.6": the tag of the image.'
                  type: string
                  pattern: ^[0-9]+\.[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/zookeeper
                  description: The image without its tag.
                  type: string
                members:
                  default: 3
                  description: How many servers there are. Three can lose one of them, five can lose two.
                  type: integer
                  minimum: 1
                  maximum: 7
                  format: int32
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
                  description: "Settings of ZooKeeper, as in zoo.cfg, e.g. {maxClientCnxns: 100}. Members restart for them, one
                    after another."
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
    app.kubernetes.io/version: "0.2.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades]
    verbs: [get]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdbackups/status, etcdrestores/status]
    verbs: [patch]
  - apiGroups: [quorate.io]
    resources: [redises/status, postgreses/status, mongodbs/status, zookeepers/status, kafkas/status, cassandras/status, nats/status, apps/status, backups/status, restores/status, presets/status, upgrades/status]
    verbs: [patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/status, mysqlbackups/status, mysqlbackupschedules/status, mysqlrestores/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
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
    app.kubernetes.io/version: "0.2.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [list, watch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades]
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
  # To see at the start that its kinds are installed, in a version that says all it needs.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [etcdclusters.etcd.database.coreos.com, redises.quorate.io, postgreses.quorate.io, mysqlclusters.mysql.oracle.com, mongodbs.quorate.io, zookeepers.quorate.io, kafkas.quorate.io, cassandras.quorate.io, nats.quorate.io, apps.quorate.io, backups.quorate.io, restores.quorate.io, etcdbackups.etcd.database.coreos.com, etcdrestores.etcd.database.coreos.com, mysqlbackups.mysql.oracle.com, mysqlbackupschedules.mysql.oracle.com, mysqlrestores.mysql.oracle.com, presets.quorate.io, upgrades.quorate.io]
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
    app.kubernetes.io/version: "0.2.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, upgrades]
    verbs: [get, list, patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [presets]
    verbs: [get, list]
  # Clusters that begin with a backup, and what clusters ask for by a schedule.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters]
    verbs: [create]
  # Clusters that begin with a backup, and what clusters ask for by a schedule.
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores]
    verbs: [create]
  # Clusters that begin with a backup, and what clusters ask for by a schedule.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups]
    verbs: [create]
  # Of backups whose files were deleted by their age, and of drills that are over.
  - apiGroups: [quorate.io]
    resources: [backups, restores]
    verbs: [delete]
  # Where the API server checks who may block an owner's deletion, as on OpenShift.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdbackups/finalizers, etcdrestores/finalizers]
    verbs: [update]
  # Where the API server checks who may block an owner's deletion, as on OpenShift.
  - apiGroups: [quorate.io]
    resources: [redises/finalizers, postgreses/finalizers, mongodbs/finalizers, zookeepers/finalizers, kafkas/finalizers, cassandras/finalizers, nats/finalizers, apps/finalizers, backups/finalizers, restores/finalizers, presets/finalizers, upgrades/finalizers]
    verbs: [update]
  # Where the API server checks who may block an owner's deletion, as on OpenShift.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/finalizers, mysqlbackups/finalizers, mysqlbackupschedules/finalizers, mysqlrestores/finalizers]
    verbs: [update]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, services]
    verbs: [create, delete, get, list, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, get, list, patch]
  # To give a running member other resources, from Kubernetes 1.33 on.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  # For the passwords of clusters, and to tell applications how to connect. Their names are not known before, and none is listed or watched.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, get, patch]
  # For settings that a cluster keeps in a ConfigMap, to bring a change to its members.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  # For clusters whose certificates an issuer of cert-manager makes.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [create, delete, get, patch]
  # To tell why an issuer makes none.
  - apiGroups: [cert-manager.io]
    resources: [certificaterequests]
    verbs: [get]
  # To say why a pod does not start, or a volume does not grow.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  # To note what members use.
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [list]
  # To know the zones of members, and which nodes are cordoned or lost.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  # To find the node of a local volume.
  - apiGroups: [""]
    resources: [persistentvolumes]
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [quorate-leader]
    verbs: [get, patch]
  # In case somebody deletes it.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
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
    app.kubernetes.io/version: "0.2.0"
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
    app.kubernetes.io/version: "0.2.0"
spec:
  # The server answers also while the operator beside it waits for something else.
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
    app.kubernetes.io/version: "0.2.0"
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
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        checksum/config: 0ca614ba0efa308302b14f85b8082fe846b494ae3ad4df5ccb5b78272688b070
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
          image: "quorate:0.2.0"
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
              value: "nats://127.0.0.1:4222"
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: standby
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4222,127.0.0.1:6379"
            - name: QUORATE_MAIN_NATS_URL
              value: nats://quorate-nats:4222
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.2.0"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          # On a busy node a service may take a minute to begin; to end it before would begin that anew.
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
              memory: 160Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.5-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - nats-server
            - --config
            - /etc/nats/nats.conf
          ports:
            - name: nats
              containerPort: 4222
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # What it has stored may take long to read. To end it meanwhile would begin that anew.
          startupProbe:
            httpGet:
              path: /healthz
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
              path: /healthz
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers are asked to end at once. The last passes of the operator still have to be recorded.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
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
            - name: nats-scratch
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.16-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - redis-server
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
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # What it has stored may take long to read. To end it meanwhile would begin that anew.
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
            # All containers are asked to end at once. The last passes of the operator still have to be recorded.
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
# Not a Deployment, which may begin a pod before the last has ended: two servers must never write to one claim.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-operator
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.2.0"
spec:
  replicas: 1
  serviceName: quorate-operator
  # So that a pod that never became ready is replaced, too, when a value is corrected.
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
        app.kubernetes.io/version: "0.2.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        # So that another configuration restarts it.
        checksum/config: 0ca614ba0efa308302b14f85b8082fe846b494ae3ad4df5ccb5b78272688b070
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
        # While the size changes, in either direction, the new pods wait until these or this one have ended. So there are never
        # two servers on the claim, nor two queues that give out one cluster. All nodes have the same value of this key.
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
        # Some volumes ignore fsGroup, and belong to root.
        - name: chown
          image: "docker.io/library/nats:2.14.5-alpine"
          imagePullPolicy: IfNotPresent
          # A server of NFS may refuse it; what is writable for all does without.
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
              memory: 64Mi
          volumeMounts:
            - name: nats-claim
              mountPath: /data
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      containers:
        - name: operator
          image: "quorate:0.2.0"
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
              value: "nats://127.0.0.1:4222"
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: main
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4222,127.0.0.1:6379"
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.2.0"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          # On a busy node a service may take a minute to begin; to end it before would begin that anew.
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
              memory: 160Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.5-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - nats-server
            - --config
            - /etc/nats/nats.conf
          ports:
            - name: nats
              containerPort: 4222
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # What it has stored may take long to read. To end it meanwhile would begin that anew.
          startupProbe:
            httpGet:
              path: /healthz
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
              path: /healthz
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers are asked to end at once. The last passes of the operator still have to be recorded.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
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
            - name: nats-claim
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.16-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - redis-server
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
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # What it has stored may take long to read. To end it meanwhile would begin that anew.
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
            # All containers are asked to end at once. The last passes of the operator still have to be recorded.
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
