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
{{- end }}
