# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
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
{{- end }}
