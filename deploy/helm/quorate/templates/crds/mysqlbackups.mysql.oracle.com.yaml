# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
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
{{- end }}
