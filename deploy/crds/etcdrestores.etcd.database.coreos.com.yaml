# Generated from the engine's schemas by "npm run generate".
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: etcdrestores.etcd.database.coreos.com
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
