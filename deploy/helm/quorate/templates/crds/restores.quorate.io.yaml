# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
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
{{- end }}
