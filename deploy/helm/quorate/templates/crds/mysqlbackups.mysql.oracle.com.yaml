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
{{- end }}
