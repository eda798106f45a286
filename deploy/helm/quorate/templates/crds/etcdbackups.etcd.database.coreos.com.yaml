# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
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
{{- end }}
