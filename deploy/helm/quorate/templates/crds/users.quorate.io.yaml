# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: users.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: User
    listKind: UserList
    plural: users
    singular: user
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A database user, and the connection Secret <name>-binding in this namespace.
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
                        - Cassandra
                        - Redis
                        - Kafka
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
                rotation:
                  description: Any text, such as a date. Each new value generates a new password.
                  type: string
                  maxLength: 100
                keepPreviousPassword:
                  default: 1h
                  description: How long the previous password still works, if the database can have two.
                  x-kubernetes-int-or-string: true
                  maxLength: 2048
                secret:
                  description: Secret with the user's password. Changing the Secret changes the password in the database.
                    Without it, a password is generated.
                  type: string
                  minLength: 1
                  maxLength: 2048
                secretKey:
                  description: The key of the password in that Secret. Defaults to "password".
                  type: string
                  pattern: ^[\w.-]{1,253}$
                  maxLength: 2048
                externalPassword:
                  description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                    and the binding has no password.
                  type: boolean
                grants:
                  description: Rights to all data of a database, including what is created later. A grant that is removed is
                    revoked.
                  type: array
                  items:
                    type: object
                    properties:
                      database:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Name of the database.
                      access:
                        type: string
                        enum:
                          - read
                          - readWrite
                        description: Whether the user can only read the data, or also change it.
                    required:
                      - database
                      - access
                  maxItems: 1024
                database:
                  description: The database in its binding Secret. Defaults to the first that it owns, or else to that of its
                    first grant.
                  type: string
                  maxLength: 63
                  pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                superuser:
                  description: Gives it all rights in the whole cluster.
                  type: boolean
                replication:
                  description: Lets it read the changes of all databases, as Debezium does.
                  type: boolean
                createDatabases:
                  description: Lets it create databases, as Django's test runner does.
                  type: boolean
                monitoring:
                  description: Lets it read the statistics and the sessions of the whole cluster.
                  type: boolean
                connectionLimit:
                  description: Maximum connections of the user to each member.
                  type: integer
                  minimum: 1
                  maximum: 100000
                  format: int32
                memberOf:
                  description: Users and roles whose rights this user also has.
                  maxItems: 50
                  type: array
                  items:
                    type: string
                    maxLength: 2048
                actsAs:
                  description: Another user, whose databases and objects it shares. Either login can then run the migrations.
                  type: string
                  maxLength: 2048
                createRoles:
                  description: CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.
                  type: boolean
                bypassRls:
                  description: "BYPASSRLS: no row security policy applies to it."
                  type: boolean
                noLogin:
                  description: "NOLOGIN: a role that only has members, or a suspended user. Its sessions end."
                  type: boolean
                noInherit:
                  description: "NOINHERIT: it has the rights of its roles only after SET ROLE."
                  type: boolean
                validUntil:
                  description: "VALID UNTIL: the time at which its password expires, e.g. 2030-01-01T00:00:00Z."
                  type: string
                  format: date-time
                  maxLength: 2048
                settings:
                  description: "Defaults for its sessions, e.g. {search_path: shop, statement_timeout: 30s}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                    maxLength: 2048
                    maxItems: 0
                    maxProperties: 0
                  maxProperties: 341
                privileges:
                  description: MySQL's own privileges.
                  maxItems: 50
                  type: array
                  items:
                    type: object
                    properties:
                      privilege:
                        type: string
                        description: As in GRANT, e.g. ALL, RELOAD or CREATE VIEW.
                        maxLength: 2048
                      database:
                        description: The database, which need not exist. "test_*" matches all names that start with "test_". Without
                          it, the privilege is global.
                        type: string
                        pattern: ^[\w-]{1,63}\*?$
                        maxLength: 2048
                    required:
                      - privilege
                generatedPrimaryKeys:
                  description: Whether a table that it creates without a primary key gets an invisible one. Defaults to the
                    setting sql_generate_invisible_primary_key of the cluster, which is on.
                  type: string
                  enum:
                    - Enabled
                    - Disabled
                roles:
                  description: MongoDB's built-in roles, or roles that you have created.
                  maxItems: 50
                  type: array
                  items:
                    type: object
                    properties:
                      role:
                        type: string
                        pattern: ^[A-Za-z][\w-]{0,62}$
                        description: Name of the role, e.g. dbAdmin.
                        maxLength: 2048
                      database:
                        description: The database of the role. Defaults to admin.
                        type: string
                        pattern: ^[\w-]{1,63}$
                        maxLength: 2048
                    required:
                      - role
                authSource:
                  description: The database in which it logs in. Defaults to app. With any other than app or admin, it can have
                    rights only on that database.
                  type: string
                  pattern: ^[\w-]{1,63}$
                  maxLength: 2048
                access:
                  type: string
                  enum:
                    - read
                    - readWrite
                  description: Whether the user can only read and subscribe, or also write, publish and run scripts.
                keys:
                  description: Patterns of the keys that the user can access, e.g. "cart:*". Defaults to all.
                  type: array
                  items:
                    type: string
                    pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                    maxLength: 2048
                  maxItems: 682
                channels:
                  description: Patterns of the Pub/Sub channels that the user can access. Defaults to all.
                  type: array
                  items:
                    type: string
                    pattern: ^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$
                    maxLength: 2048
                  maxItems: 682
                rules:
                  description: ACL rules for commands, which apply last, e.g. "+client|list". "+@all" makes it an administrator.
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    pattern: ^[+-]@?[a-z][a-z0-9_|.-]{0,62}$
                    maxLength: 2048
                manageTopics:
                  description: Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.
                  type: boolean
                acls:
                  description: Kafka's own ACLs.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      operation:
                        type: string
                        enum:
                          - All
                          - Read
                          - Write
                          - Create
                          - Delete
                          - Alter
                          - Describe
                          - AlterConfigs
                          - DescribeConfigs
                        description: The operation that is allowed.
                      resource:
                        type: string
                        enum:
                          - Topic
                          - Group
                          - TransactionalId
                          - Cluster
                        description: The type of the resource.
                      name:
                        description: Its name, with an optional trailing "*". Defaults to all.
                        type: string
                        pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                        maxLength: 2048
                    required:
                      - operation
                      - resource
                clientCertificate:
                  description: It can also log in with the certificate CN=user:NAME. With Quorate's own CA, its binding Secret
                    has one.
                  type: boolean
                reads:
                  description: Topics that the user can read. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                writes:
                  description: Topics that the user can write to and create. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                groups:
                  description: The user's consumer groups and transactional IDs. Defaults to those that start with the user
                    name. "shop*" matches all names that start with "shop".
                  type: array
                  items:
                    type: string
                    pattern: ^(\*|[A-Za-z0-9._-]{1,249}\*?)$
                    maxLength: 2048
                  maxItems: 682
                quotas:
                  description: Kafka throttles the user beyond these rates.
                  type: object
                  properties:
                    producer_byte_rate:
                      description: Bytes per second that it can write to each broker.
                      type: integer
                      minimum: 1
                      format: int64
                    consumer_byte_rate:
                      description: Bytes per second that it can read from each broker.
                      type: integer
                      minimum: 1
                      format: int64
                    request_percentage:
                      description: Its share of each broker's threads, in percent of one thread.
                      type: integer
                      minimum: 1
                      format: int64
                    controller_mutation_rate:
                      description: Partitions per second that it can create or delete.
                      type: integer
                      minimum: 1
                      format: int64
              required:
                - cluster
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
