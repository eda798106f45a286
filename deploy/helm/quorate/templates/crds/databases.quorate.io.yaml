# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: databases.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Database
    listKind: DatabaseList
    plural: databases
    singular: database
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A database in a PostgreSQL, MySQL or MongoDB cluster.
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
                      enum:
                        - Postgres
                        - Cluster
                        - MongoDB
                      description: Resource kind of the cluster.
                    name:
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      description: Name of the cluster.
                      maxLength: 2048
                    namespace:
                      description: Namespace of the cluster. Defaults to that of this resource.
                      type: string
                      pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                      maxLength: 2048
                  required:
                    - kind
                    - name
                  description: The cluster. One in another namespace must list this namespace in spec.tenants.
                name:
                  description: The name in the database. Defaults to that of this resource, with "_" for "-".
                  type: string
                  minLength: 1
                  maxLength: 249
                owner:
                  type: string
                  minLength: 1
                  maxLength: 63
                  description: "The owner, which gets all privileges: a User in this namespace, by its name in the database."
                characterSet:
                  description: Default character set of its new tables, e.g. utf8mb4.
                  type: string
                  pattern: ^[a-z0-9_]{1,64}$
                  maxLength: 2048
                collation:
                  description: Default collation of its new tables, e.g. utf8mb4_bin.
                  type: string
                  pattern: ^[a-z0-9_]{1,64}$
                  maxLength: 2048
                initSql:
                  description: SQL that runs once in this database, as its owner. Later changes have no effect.
                  type: array
                  items:
                    type: string
                    pattern: ^[^\0]+$
                    maxLength: 2048
                  maxItems: 682
                extensions:
                  description: Extensions to create in this database. The image must have them. Removing one from the list does
                    not drop it.
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                    maxLength: 2048
                  maxItems: 682
                locale:
                  description: Locale of this database. Defaults to the cluster's. It is fixed when the database is created.
                  type: object
                  properties:
                    provider:
                      default: libc
                      description: With libc, the image must have the locale. icu has every language, and needs PostgreSQL 15.
                      type: string
                      enum:
                        - libc
                        - icu
                    name:
                      type: string
                      pattern: ^[A-Za-z][A-Za-z0-9_.@-]{0,84}$
                      description: The locale, e.g. "en_US.UTF-8" for libc or "de-DE" for icu. The encoding is always UTF8.
                      maxLength: 2048
                  required:
                    - name
                deletionPolicy:
                  default: Retain
                  description: With Delete, deleting this resource deletes the data.
                  type: string
                  enum:
                    - Retain
                    - Delete
              required:
                - cluster
                - owner
            status:
              default:
                conditions:
                  - type: Ready
                    status: Unknown
                    reason: Pending
                    message: waiting for the cluster. If it is in another namespace, its spec.tenants must list this one
                    lastTransitionTime: 1970-01-01T00:00:00Z
                observedGeneration: -1
              type: object
              properties:
                conditions:
                  description: Current conditions.
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        description: "Ready: the resource is applied in the cluster as specified."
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
                        description: When the condition was last written.
                        type: string
                      observedGeneration:
                        description: The metadata.generation that it is based on.
                        type: integer
                        format: int64
                    required:
                      - type
                      - status
                observedGeneration:
                  description: The metadata.generation that it is based on.
                  type: integer
                  format: int64
                name:
                  description: The name in the database.
                  type: string
                allowedRights:
                  description: The rights that a User gets from "allow" in spec.tenants, or from another namespace's sharedWith.
                  type: array
                  items:
                    type: string
                binding:
                  description: A User's connection Secret, as the Service Binding Specification expects it.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Cluster
          type: string
          jsonPath: .spec.cluster.name
          description: Name of the cluster.
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          description: Whether the cluster has it as specified.
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: Why it is ready or not.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
{{- end }}
