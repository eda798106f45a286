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
{{- end }}
