# Generated from the engine's schemas by "npm run generate".
{{- if .Values.crds.install }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: postgreses.quorate.io
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/managed-by: quorate
spec:
  group: quorate.io
  scope: Namespaced
  names:
    kind: Postgres
    listKind: PostgresList
    plural: postgreses
    singular: postgres
    shortNames: []
    categories:
      - quorate
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          description: A PostgreSQL primary with replicas, managed by Quorate.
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
                version:
                  description: PostgreSQL version, e.g. "17.12".
                  type: string
                  pattern: ^[0-9]+\.[0-9]+([-+.][0-9A-Za-z.+-]+)?$
                image:
                  default: docker.io/library/postgres
                  description: Container image. Without a tag or digest, its tag is spec.version. With one, it must hold the
                    version in spec.version.
                  type: string
                members:
                  default: 3
                  description: "Number of members, one of which is the primary. Replication is synchronous: a commit is
                    acknowledged once half of the replicas have it."
                  type: integer
                  minimum: 1
                  maximum: 9
                  format: int32
                storage:
                  default:
                    size: 10Gi
                  description: The PVC of each member. The data survives the loss of the pod.
                  type: object
                  properties:
                    size:
                      default: 10Gi
                      description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    max:
                      description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                        StorageClass must allow volume expansion.
                      type: string
                      pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                    class:
                      description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                      type: string
                      minLength: 1
                    keepAfterDelete:
                      description: 'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever":
                        until you delete them. 0 deletes them immediately. A cluster recreated within that
                        time gets its data back.'
                      x-kubernetes-int-or-string: true
                    log:
                      description: A second PVC for each member, for its WAL. Adding or removing it restarts the members one at a
                        time.
                      type: object
                      properties:
                        size:
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                          description: PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.
                        max:
                          description: Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The
                            StorageClass must allow volume expansion.
                          type: string
                          pattern: ^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$
                        class:
                          description: StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.
                          type: string
                          minLength: 1
                      required:
                        - size
                config:
                  description: "postgresql.conf settings, e.g. {work_mem: 16MB}."
                  type: object
                  additionalProperties:
                    x-kubernetes-preserve-unknown-fields: true
                locale:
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
                  required:
                    - name
                  description: Default locale of the databases. Defaults to C.UTF-8. It is fixed when the cluster is created.
                logging:
                  description: The format of the log. A change causes a rolling restart. For its level, set log_min_messages in
                    config.
                  type: object
                  properties:
                    format:
                      description: With json, the server logs one JSON object per line. Defaults to text.
                      type: string
                      enum:
                        - text
                        - json
                password:
                  default: {}
                  description: Password of the user "app", which owns the database "app". It is published in the Secret
                    <name>-app.
                  type: object
                  properties:
                    secret:
                      description: Secret with the password in the key "password". If unset, a password is generated.
                      type: string
                      minLength: 1
                    secretKey:
                      description: The key of that Secret, in place of "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                users:
                  description: Users in addition to "app". A user removed from the list is set to NOLOGIN. The objects it owns
                    are kept.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: User name.
                      secret:
                        description: Secret with the user's password. Changing the Secret changes the password in the database.
                          Without it, a password is generated.
                        type: string
                        minLength: 1
                      secretKey:
                        description: The key of the password in that Secret. Defaults to "password".
                        type: string
                        pattern: ^[\w.-]{1,253}$
                      externalPassword:
                        description: Another tool, such as Vault, sets the password in the database. Quorate manages only the rights,
                          and the binding has no password.
                        type: boolean
                      rotation:
                        description: Any text, such as a date. Each new value generates a new password.
                        type: string
                        maxLength: 100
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
                      actsAs:
                        description: Another user, whose databases and objects it shares. Either login can then run the migrations.
                        type: string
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
                      settings:
                        description: "Defaults for its sessions, e.g. {search_path: shop, statement_timeout: 30s}."
                        type: object
                        additionalProperties:
                          x-kubernetes-preserve-unknown-fields: true
                    required:
                      - name
                tenants:
                  description: Other namespaces that may have resources in this cluster. The cluster's own always may.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                        description: The namespace.
                      prefix:
                        description: The tenant owns all names that start with this prefix and one of "_", "-", "." or ":". Defaults
                          to the namespace, with "_" for "-".
                        type: string
                        maxLength: 40
                      maxUsers:
                        description: How many User resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxDatabases:
                        description: How many Database resources it may have. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 250
                        format: int32
                      maxRestores:
                        description: How many restores of its databases and tables it may run at once. Each starts a scratch cluster
                          of one member in this namespace. Defaults to none.
                        type: integer
                        minimum: 0
                        maximum: 10
                        format: int32
                      allow:
                        description: The flags and list entries that the tenant may use for rights beyond its own prefix.
                        type: object
                        properties:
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
                          memberOf:
                            description: Users and roles whose rights this user also has.
                            maxItems: 50
                            type: array
                            items:
                              type: string
                          createRoles:
                            description: CREATEROLE. Before PostgreSQL 16, it can then gain the rights of every role that is no superuser.
                            type: boolean
                          bypassRls:
                            description: "BYPASSRLS: no row security policy applies to it."
                            type: boolean
                          extensions:
                            description: Extensions to create in its databases, by a superuser. The image must have them. Removing one
                              from the list does not drop it.
                            type: array
                            items:
                              type: string
                              pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                      limits:
                        description: Limits for each User of the tenant. A User may set lower ones.
                        type: object
                        properties:
                          connectionLimit:
                            description: Maximum connections of the user to each member.
                            type: integer
                            minimum: 1
                            maximum: 100000
                            format: int32
                    required:
                      - namespace
                databases:
                  description: Databases in addition to "app". Removing one from the list does not drop it.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                        description: Database name.
                      owner:
                        default: app
                        description: User with all privileges on the database.
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z][A-Za-z0-9_-]*$
                      extensions:
                        description: Extensions to create in this database. The image must have them. Removing one from the list does
                          not drop it.
                        type: array
                        items:
                          type: string
                          pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                      initSql:
                        description: SQL that runs once in this database, as its owner and in one transaction. Later changes have no
                          effect.
                        type: array
                        items:
                          type: string
                          pattern: ^[^\0]+$
                      initSqlFrom:
                        description: More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.
                        maxItems: 20
                        type: array
                        items:
                          type: object
                          properties:
                            secret:
                              description: A Secret in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            configMap:
                              description: A ConfigMap in this namespace.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              type: string
                              pattern: ^[\w.-]{1,253}$
                              description: The key with the SQL.
                          required:
                            - key
                      initSqlAsSuperuser:
                        description: Runs the init SQL as the built-in superuser, and not as the database's owner.
                        type: boolean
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
                        required:
                          - name
                    required:
                      - name
                extensions:
                  description: Extensions to create in the database "app". The image must have them. Removing one from the list
                    does not drop it.
                  type: array
                  items:
                    type: string
                    pattern: ^[a-z0-9][a-z0-9_-]{0,62}$
                initSql:
                  description: SQL that runs once in the database "app", as its owner and in one transaction. Later changes have
                    no effect.
                  type: array
                  items:
                    type: string
                    pattern: ^[^\0]+$
                initSqlFrom:
                  description: More init SQL, from Secrets and ConfigMaps. It runs after initSql, in this order.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      secret:
                        description: A Secret in this namespace.
                        type: string
                        minLength: 1
                        maxLength: 253
                      configMap:
                        description: A ConfigMap in this namespace.
                        type: string
                        minLength: 1
                        maxLength: 253
                      key:
                        type: string
                        pattern: ^[\w.-]{1,253}$
                        description: The key with the SQL.
                    required:
                      - key
                initSqlAsSuperuser:
                  description: Runs the init SQL as the built-in superuser, and not as the database's owner.
                  type: boolean
                pgHba:
                  maxItems: 100
                  type: array
                  items:
                    type: string
                    maxLength: 500
                  description: pg_hba.conf rules, e.g. "host all reports all reject". They come after the rules for Quorate and
                    replication, and before one that accepts any user with a password.
                pooler:
                  type: object
                  properties:
                    replicas:
                      default: 2
                      description: Number of PgBouncer pods.
                      type: integer
                      minimum: 1
                      maximum: 20
                      format: int32
                    image:
                      default: ghcr.io/cloudnative-pg/pgbouncer:1.25.2
                      description: Container image with its tag. It needs sh, and PgBouncer 1.18 or later.
                      type: string
                      pattern: ^\S+$
                    mode:
                      description: How long a client keeps its server connection. Defaults to transaction. With session, a
                        switchover disconnects the clients.
                      type: string
                      enum:
                        - transaction
                        - session
                    poolSize:
                      default: 20
                      description: Server connections of each pod, per user and database.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int32
                    maxClients:
                      default: 1000
                      description: Client connections of each pod.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      format: int32
                    config:
                      description: "pgbouncer.ini settings, e.g. {max_prepared_statements: 200}."
                      type: object
                      additionalProperties:
                        x-kubernetes-preserve-unknown-fields: true
                    resources:
                      description: Requests and limits of each pod, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context of the pods, as in a pod. It replaces the default uid and gid.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                  description: Runs PgBouncer behind the Service <name>-pooler. In transaction mode, it holds queries during a
                    switchover.
                tls:
                  description: TLS between members and for clients. Certificates are issued and renewed automatically. A new
                    cluster gets it, unless allowUnencrypted is true.
                  type: object
                  properties:
                    issuerRef:
                      description: cert-manager issuer for the certificates. If unset, Quorate creates a CA for this cluster.
                      type: object
                      properties:
                        name:
                          type: string
                          minLength: 1
                          description: Name of the issuer.
                        kind:
                          default: Issuer
                          description: Issuer, ClusterIssuer, or a kind of another group.
                          type: string
                        group:
                          default: cert-manager.io
                          description: API group of the issuer.
                          type: string
                      required:
                        - name
                    secret:
                      description: Secret with your own certificate for all members, in the keys ca.crt, tls.crt and tls.key. You
                        renew it.
                      type: string
                      minLength: 1
                    names:
                      description: More DNS names or IPv4 addresses for the certificate, e.g. of an ExternalName Service or an
                        ingress.
                      maxItems: 50
                      type: array
                      items:
                        type: string
                        maxLength: 253
                        pattern: ^(\*\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                    allowPlaintext:
                      description: Also accepts clients without TLS. The binding Secrets still direct applications to TLS. A
                        database with one port for both serves only plaintext there.
                      type: boolean
                    clientGracePeriod:
                      description: 'When TLS is enabled on a running cluster: how long plaintext clients are still accepted after
                        the Secret <name>-app is updated, e.g. "10m". Defaults to two minutes.'
                      x-kubernetes-int-or-string: true
                backup:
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
                    incremental:
                      description: Whether backups share unchanged data. That is unsafe if the bucket expires or locks objects by
                        age. On by default, unless the bucket has such a rule or its rules cannot be read.
                      type: boolean
                    schedule:
                      description: "Backup schedule in cron format: minute, hour, day, month, weekday. If unset, backups run only
                        when you create a Backup."
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    keep:
                      default: 7
                      description: "Retention of scheduled backups: a count, e.g. 7, or an age, e.g. 30d. An older backup is deleted
                        only once a newer one is complete."
                      x-kubernetes-int-or-string: true
                    alsoKeep:
                      description: Scheduled backups to keep beyond "keep". They restore without PITR.
                      type: object
                      properties:
                        daily:
                          description: Keeps the last backup of each of this many days.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        weekly:
                          description: Keeps the last backup of each of this many weeks.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                        monthly:
                          description: Keeps the last backup of each of this many months.
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int32
                    schedules:
                      description: More schedules, beside "schedule" or in its place. All use this destination. Each retains its own
                        backups, and the archive since the oldest of them.
                      maxItems: 8
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 20
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            description: Part of its Backups' names.
                          schedule:
                            type: string
                            description: In cron format, in the time zone of backup.timeZone.
                          keep:
                            default: 7
                            description: "Retention of this schedule's backups: a count, e.g. 7, or an age, e.g. 30d."
                            x-kubernetes-int-or-string: true
                          alsoKeep:
                            description: Backups to keep beyond "keep". They restore without PITR.
                            type: object
                            properties:
                              daily:
                                description: Keeps the last backup of each of this many days.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              weekly:
                                description: Keeps the last backup of each of this many weeks.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                              monthly:
                                description: Keeps the last backup of each of this many months.
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int32
                          type:
                            description: Defaults to backup.type.
                            type: string
                            enum:
                              - physical
                              - snapshot
                              - dump
                        required:
                          - name
                          - schedule
                    scrub:
                      description: How often a backup also reads all older backups and the archive. The condition BackedUp names
                        what is broken.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    pods:
                      description: Settings of the backup, restore, archiver and drill pods.
                      type: object
                      properties:
                        resources:
                          description: Requests and limits, as in a container. They replace the defaults. The heap gets half of the
                            memory limit.
                          type: object
                          properties: {}
                          x-kubernetes-preserve-unknown-fields: true
                        concurrency:
                          description: Chunks or archive segments in flight. A quarter as many members are backed up in parallel.
                            Defaults to 16. Allow 32 MiB of memory for each.
                          type: integer
                          minimum: 1
                          maximum: 128
                          format: int32
                    recover:
                      default: true
                      description: A new cluster starts from the newest backup of its kind, namespace and name at this destination.
                        It starts empty only if there is none. With false, it always starts empty.
                      type: boolean
                    drill:
                      description: Interval between restore tests. Each restores the latest backup into a temporary cluster, replays
                        the archive, compares the data with the source's, and deletes that cluster.
                      type: string
                      enum:
                        - daily
                        - weekly
                        - monthly
                    drillQueries:
                      description: Your own checks, which each drill runs on the restored data.
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          query:
                            type: string
                            minLength: 1
                            maxLength: 2000
                            description: In the database's own language. Its result must be true.
                          database:
                            description: The database that it runs in.
                            type: string
                            minLength: 1
                            maxLength: 255
                        required:
                          - query
                    continuous:
                      description: Archives every write within seconds. This enables point-in-time recovery (PITR) with a Restore's
                        "at". On by default if backups are scheduled, and go to a bucket.
                      type: boolean
                    type:
                      description: 'Backup type, if the database has several. Its page names the default. A physical backup copies
                        the data files. A logical one is a dump: it restores more slowly, but also into other
                        versions. The type dump is a logical backup without PITR. A snapshot backup keeps the
                        data in CSI VolumeSnapshots, which "encryption" does not cover.'
                      type: string
                      enum:
                        - physical
                        - snapshot
                        - dump
                    snapshotClassName:
                      description: The VolumeSnapshotClass for the type snapshot. Defaults to that of the volumes' CSI driver.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
                  required:
                    - to
                  description: Backup settings.
                source:
                  type: object
                  properties:
                    host:
                      type: string
                      maxLength: 253
                      pattern: ^[0-9A-Za-z:][0-9A-Za-z.:-]*$
                      description: DNS name or IP address of the source's primary.
                    port:
                      description: Defaults to the database's usual port.
                      type: integer
                      minimum: 1
                      maximum: 65535
                      format: int32
                    secret:
                      description: Secret with the entries "username" and "password", and "ca.crt" for a private CA.
                      type: string
                      minLength: 1
                    tls:
                      description: Connects with TLS, and verifies the source's certificate.
                      type: boolean
                    tlsMode:
                      description: "With tls: verify-full (the default) checks the CA and the host name, verify-ca only the CA, and
                        require neither."
                      type: string
                      enum:
                        - verify-full
                        - verify-ca
                        - require
                    standby:
                      description: The source is another cluster of Quorate, and the two can switch roles. Otherwise this is a
                        migration.
                      type: boolean
                    archive:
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
                        cluster:
                          type: string
                          pattern: ^[a-z0-9-]{1,63}\/[a-z0-9-]{1,63}$
                          description: The source cluster, as NAMESPACE/NAME.
                      required:
                        - to
                        - cluster
                      description: The source's backups and archived log, for a standby that cannot connect to the source.
                    username:
                      description: The user, in place of the entry of the Secret.
                      type: string
                      minLength: 1
                      maxLength: 256
                    secretKey:
                      description: The entry of the Secret that has the password. Defaults to "password".
                      type: string
                      pattern: ^[-._a-zA-Z0-9]{1,253}$
                    adopt:
                      type: object
                      properties:
                        workloads:
                          minItems: 1
                          maxItems: 10
                          type: array
                          items:
                            type: string
                            pattern: ^(statefulset|deployment)\/[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The source, and then its replicas' workloads. They are scaled to zero after the promotion.
                        services:
                          minItems: 1
                          maxItems: 20
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$
                          description: The clients' Services. They lead to this cluster's primary after the promotion.
                        method:
                          description: online, the default, replicates while the source serves. dump copies during the pause. It is
                            fixed when the cluster is created.
                          type: string
                          enum:
                            - online
                            - dump
                        cutover:
                          description: auto, the default, promotes once, as soon as the cluster is ready and its maintenance window is
                            open. manual waits for "quorate promote".
                          type: string
                          enum:
                            - auto
                            - manual
                        maxPause:
                          description: After a pause of this length the promotion fails, and the source is reopened. Defaults to 2m
                            online, and 1h for a dump.
                          type: string
                          pattern: ^[1-9][0-9]{0,3}[smh]$
                        restartSource:
                          description: Allows one restart of the source, if replication needs other settings.
                          type: boolean
                        ignoredNetworkPolicies:
                          description: NetworkPolicies, as NAMESPACE/NAME, that the check of the clients' routes leaves out, e.g.
                            because their pods are no clients.
                          maxItems: 100
                          type: array
                          items:
                            type: string
                            pattern: ^[a-z0-9-]{1,63}\/[a-z0-9.-]{1,253}$
                      required:
                        - workloads
                        - services
                      description: Fences the source, and moves its clients. Each object named here needs the label
                        quorate.io/adopt-into=ENGINE.NAME of this cluster.
                    exclude:
                      type: object
                      properties:
                        databases:
                          description: Databases that are not copied.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 63
                        extensions:
                          description: Extensions that are not created. Nothing else may depend on them.
                          type: array
                          items:
                            type: string
                            pattern: ^[\w-]{1,63}$
                        largeObjects:
                          description: Databases whose large objects may be left behind. A planned promotion waits until each is listed.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 63
                        rows:
                          description: Unlogged tables, as DATABASE.SCHEMA.TABLE, and extensions, as DATABASE.EXTENSION, whose rows may
                            be left behind. A planned promotion waits until each is listed.
                          type: array
                          items:
                            type: string
                            minLength: 1
                            maxLength: 400
                      description: What a migration leaves out.
                  description: A database that a new cluster copies and then follows, read-only, until "quorate promote".
                majorUpgrade:
                  description: How a new major version gets the data. logical, the default, pauses clients for seconds, and
                    cannot copy everything. pg_upgrade converts a replica, and pauses clients while it runs.
                  type: string
                  enum:
                    - logical
                    - pg_upgrade
                pod:
                  type: object
                  properties:
                    labels:
                      description: 'Labels added to each member pod. Reserved: "app.kubernetes.io/managed-by", "quorate.io/…".'
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations added to each member pod.
                      type: object
                      additionalProperties:
                        type: string
                    nodeSelector:
                      description: Node selector of the member pods.
                      type: object
                      additionalProperties:
                        type: string
                    affinity:
                      description: Scheduling affinity of the member pods, as in a pod.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    antiAffinity:
                      description: Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise,
                        different nodes and zones are only preferred.
                      type: boolean
                    tolerations:
                      description: Tolerations of the member pods, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    topologySpreadConstraints:
                      description: Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    priorityClassName:
                      description: The priority class of the member pods.
                      type: string
                    resources:
                      description: Requests and limits of each member, as in a container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    env:
                      description: Environment variables of the members, as in a container.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of the environment variable.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    securityContext:
                      description: Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    containerSecurityContext:
                      description: Security context of the database's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    imagePullSecrets:
                      description: Image pull Secrets, as in a pod.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    serviceAccountName:
                      description: Service account of the member, backup and restore pods, e.g. for cloud workload identity.
                      type: string
                      minLength: 1
                    automountServiceAccountToken:
                      description: Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to
                        false.
                      type: boolean
                    runtimeClassName:
                      description: RuntimeClass, as in a pod.
                      type: string
                      minLength: 1
                    schedulerName:
                      description: Scheduler, as in a pod.
                      type: string
                      minLength: 1
                    terminationGracePeriodSeconds:
                      description: How long a member may take to shut down before it is killed. The default depends on the database.
                      type: integer
                      minimum: 30
                      maximum: 86400
                      format: int32
                    sidecars:
                      description: More containers. They can mount the volume "data".
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    initContainers:
                      description: Init containers. They run before those of a restore.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Container name.
                          image:
                            type: string
                            minLength: 1
                            description: Container image.
                          env:
                            description: Environment variables.
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  description: Name of the environment variable.
                              required:
                                - name
                              x-kubernetes-preserve-unknown-fields: true
                        required:
                          - name
                          - image
                        x-kubernetes-preserve-unknown-fields: true
                    volumes:
                      description: More volumes, as in a pod. Backup and restore pods get them too, except PVCs.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Volume name.
                        required:
                          - name
                        x-kubernetes-preserve-unknown-fields: true
                    volumeMounts:
                      description: More mounts of the database's container. Backup and restore containers get them too.
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: Name of a volume.
                          mountPath:
                            type: string
                            minLength: 1
                            description: Path in the container.
                        required:
                          - name
                          - mountPath
                        x-kubernetes-preserve-unknown-fields: true
                  description: Settings of the member pods.
                preset:
                  description: Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed
                    values.
                  type: string
                  pattern: ^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$
                replaceAfter:
                  description: How long to wait before replacing a member whose node is NotReady or whose volume takes no
                    writes, e.g. "1h". Defaults to 30 minutes. With "never", members are replaced only on
                    request, even if their node is deleted.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                paused:
                  default: false
                  description: Pauses reconciliation. While true, Quorate changes nothing in this cluster.
                  type: boolean
                inheritedMetadata:
                  description: Labels and annotations for all objects of the cluster, including its backup pods. A change
                    restarts no member.
                  type: object
                  properties:
                    labels:
                      description: Labels for all objects.
                      type: object
                      additionalProperties:
                        type: string
                    annotations:
                      description: Annotations for all objects.
                      type: object
                      additionalProperties:
                        type: string
                networkPolicy:
                  description: The NetworkPolicy that restricts the peer and admin ports to the members and Quorate. A new
                    cluster gets one, unless allowOpenPorts is true.
                  type: object
                  properties:
                    clients:
                      description: Who may reach the client port, as "from" in a NetworkPolicy. If unset, defaultClients decides. An
                        empty list admits no client.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                    defaultClients:
                      description: "Without clients: who may reach the client port and the sidecars' ports. While another
                        NetworkPolicy selects the members, only that one admits clients. If unset, anyone may
                        reach the client port."
                      type: string
                      enum:
                        - Anyone
                        - Namespace
                    defaultScrapers:
                      description: Without monitoring.scrapers, only the chart value networkPolicies.scrapers may reach the metrics
                        port. defaultClients implies it. Quorate sets it in a new cluster, unless
                        allowAnyScraper is true.
                      type: string
                      enum:
                        - Installation
                    istioAmbient:
                      description: Admits the clients to the tunnel of Istio's ambient mode, and its kubelet probes. The tunnel
                        reaches every port, so add an AuthorizationPolicy.
                      type: boolean
                    ingress:
                      description: More ingress rules, as in a NetworkPolicy, e.g. for the port of a sidecar.
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                monitoring:
                  description: Each member serves Prometheus metrics on a port named "metrics". Setting or removing it causes a
                    rolling update.
                  type: object
                  properties:
                    image:
                      description: Image of the exporter, with its tag. Unused if the database serves its own metrics.
                      type: string
                      minLength: 1
                    args:
                      description: More flags for an exporter sidecar, e.g. to enable a collector.
                      type: array
                      items:
                        type: string
                    resources:
                      description: Requests and limits of the exporter's container.
                      type: object
                      properties: {}
                      x-kubernetes-preserve-unknown-fields: true
                    scrapers:
                      description: Who may reach the metrics port, as "from" in a NetworkPolicy. The default is the chart value
                        networkPolicies.scrapers. With allowAnyScraper or allowOpenPorts, anyone may.
                      minItems: 1
                      type: array
                      items:
                        type: object
                        properties: {}
                        x-kubernetes-preserve-unknown-fields: true
                externalAccess:
                  description: Creates the Service <name>-external, and one per member if clients connect to particular members.
                    Requires that clients authenticate.
                  type: object
                  properties:
                    type:
                      type: string
                      enum:
                        - LoadBalancer
                        - NodePort
                      description: Service type.
                    host:
                      description: Host name for external clients. It is added to the certificate, and annotated for ExternalDNS.
                      type: string
                      maxLength: 200
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                    annotations:
                      description: Annotations for these Services, e.g. to request an internal load balancer.
                      type: object
                      additionalProperties:
                        type: string
                  required:
                    - type
                deletionProtection:
                  description: While true, the API server refuses to delete this resource.
                  type: boolean
                stopped:
                  description: While true, the cluster has no pods. Its PVCs, passwords and CA are kept.
                  type: boolean
                drainPolicy:
                  description: What a node drain does if the cluster is too small to stay available without one member. The
                    default depends on the kind, and `quorate plan --drain` shows it.
                  type: string
                  enum:
                    - Wait
                    - AllowDowntime
                durability:
                  description: With "strict", a write is acknowledged only once it is synced on more than one member, as far as
                    the database can. A new cluster gets "strict" if its database does not sync by itself.
                    "default" is the same as allowWriteLoss.
                  type: string
                  enum:
                    - default
                    - strict
                failoverAfter:
                  description: How long a disk may complete no write before its member is fenced, e.g. "1m". Defaults to 12
                    seconds. With "never", a stalled or failed disk is only reported.
                  type: string
                  pattern: ^(never|[1-9][0-9]{0,5}[smhdw])$
                rotation:
                  description: The rotation of all passwords and of the CA, as "quorate rotate" does it.
                  type: object
                  properties:
                    schedule:
                      description: When to rotate, in cron format, e.g. "0 3 1 * *". The rotation begins in the next maintenance
                        window.
                      type: string
                    timeZone:
                      default: UTC
                      description: The time zone of the schedule.
                      type: string
                    gracePeriod:
                      description: How long applications have to reload their Secrets, after each of the first two stages. Defaults
                        to tls.clientGracePeriod.
                      x-kubernetes-int-or-string: true
                maintenance:
                  description: Upgrades, restarts and rebalancing wait for these windows. Healing never waits.
                  type: object
                  properties:
                    windows:
                      maxItems: 20
                      type: array
                      items:
                        type: object
                        properties:
                          schedule:
                            type: string
                            description: When the window opens, in cron format, e.g. "0 2 * * SUN".
                          duration:
                            type: string
                            pattern: ^[1-9][0-9]{0,5}[mhd]$
                            description: How long it stays open, e.g. "3h".
                        required:
                          - schedule
                          - duration
                      description: The times for planned disruptions. With an empty list, they wait for "quorate maintenance".
                    timeZone:
                      default: UTC
                      description: The time zone of the schedules.
                      type: string
                  required:
                    - windows
                allowUnencrypted:
                  description: Disables TLS for members and clients. Anyone who can capture the traffic can read the data.
                  type: boolean
                allowWriteLoss:
                  description: A write is acknowledged before it is synced on more than one member. A power loss or a lost
                    volume can lose it.
                  type: boolean
                persistence:
                  description: "With false, it is a throw-away cluster: the members have no PVCs, and a member's data is lost
                    with its pod. If the others do not have it, the cluster starts again empty. It is fixed
                    when the cluster is created."
                  type: boolean
                allowOpenPorts:
                  description: "Quorate creates no NetworkPolicy: any pod reaches the peer and admin ports."
                  type: boolean
                allowAnyScraper:
                  description: The NetworkPolicy admits any pod to the metrics port.
                  type: boolean
                allowUnencryptedBackups:
                  description: Allows backups to a bucket without backup.encryption. Anyone with read access to the bucket can
                    read the data.
                  type: boolean
                allowUnencryptedSource:
                  description: Connects to a source outside Kubernetes without TLS, and so without verifying it.
                  type: boolean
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
                        description: "Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in
                          progress. SpecApplied: False lists the fields not yet applied to running members.
                          Degraded: the cluster has a problem. DiskSpaceLow: a volume is 80 % full.
                          SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would
                          stop the cluster. VersionSupported: False if the version is end of life. Returned:
                          the cluster started from the data of a deleted cluster of the same name. Open:
                          clients need no password. Blocked: Quorate cannot or will not proceed. Ready,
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
                phase:
                  description: Creating until the cluster is first available, Failed while it is unavailable after that, Stopped
                    with spec.stopped, Starting after that, otherwise Running.
                  type: string
                  enum:
                    - Creating
                    - Running
                    - Failed
                    - Stopped
                    - Starting
                members:
                  description: Member names, by readiness.
                  type: object
                  properties:
                    ready:
                      description: Members that are ready.
                      type: array
                      items:
                        type: string
                    unready:
                      description: Members that are not ready.
                      type: array
                      items:
                        type: string
                placement:
                  type: object
                  properties:
                    members:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          node:
                            type: string
                            description: Node that runs the member.
                          zone:
                            description: Zone of that node.
                            type: string
                        required:
                          - name
                          - node
                      description: Members that are scheduled to a node.
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                          drain:
                            type: string
                            enum:
                              - Degraded
                              - Switchover
                              - Waits
                              - Stopped
                            description: "Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the
                              PDB, or the cluster stops."
                        required:
                          - name
                          - loss
                          - drain
                      description: Nodes that run members.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          loss:
                            type: string
                            enum:
                              - Degraded
                              - Failover
                              - Stopped
                            description: "Effect of losing it: the cluster stays available with fewer members, fails over, or stops."
                        required:
                          - name
                          - loss
                      description: Zones that run members.
                  required:
                    - members
                    - nodes
                    - zones
                  description: Member placement, and the effect of losing each node and zone.
                operations:
                  description: What is in progress, and what waits. Unset while there is nothing to do.
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        description: The situation, as in a condition.
                      class:
                        type: string
                        description: guard, repair, finish, request, change or planned.
                      waitsFor:
                        description: paused, stopped, restore, repair, finish, window, approval or user. Unset while it is in
                          progress.
                        type: string
                    required:
                      - reason
                      - class
                risks:
                  description: The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.
                  type: array
                  items:
                    type: string
                topology:
                  description: Role, replication state and volume use of each member.
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Member name.
                      role:
                        description: Role that the member reports. Absent if it does not respond.
                        type: string
                      replication:
                        description: State of a replica. Absent for a primary, or if unknown.
                        type: string
                        enum:
                          - InSync
                          - Behind
                          - Disconnected
                      lag:
                        description: Replication lag of a member that is behind, if the database reports it.
                        type: object
                        properties:
                          over:
                            type: number
                            description: Lower bound, a power of ten.
                          unit:
                            type: string
                            enum:
                              - seconds
                              - entries
                              - bytes
                            description: What the database measures.
                        required:
                          - over
                          - unit
                      volume:
                        description: Use of the member's volume.
                        type: object
                        properties:
                          usedBytes:
                            type: number
                            description: Used space, rounded up.
                          capacityBytes:
                            type: number
                            description: Size of the volume.
                        required:
                          - usedBytes
                          - capacityBytes
                    required:
                      - name
                faultTolerance:
                  description: How many more members may be lost before the cluster is unavailable. Negative if it is already
                    unavailable.
                  type: integer
                  format: int64
                certificate:
                  description: The certificate or CA certificate that expires first.
                  type: object
                  properties:
                    notBefore:
                      type: string
                      description: Start of its validity.
                    notAfter:
                      type: string
                      description: End of its validity.
                  required:
                    - notBefore
                    - notAfter
                failovers:
                  description: Failovers since the cluster was created. Absent if the database has no primary or leader.
                  type: object
                  properties:
                    count:
                      type: integer
                      description: Number of failovers. Planned switchovers are not counted.
                      format: int64
                    totalSeconds:
                      type: number
                      description: Sum of their durations.
                    last:
                      description: The latest failover.
                      type: object
                      properties:
                        from:
                          type: string
                          description: The lost primary.
                        to:
                          type: string
                          description: The new primary.
                        at:
                          type: string
                          description: When Quorate found the new primary.
                        seconds:
                          type: number
                          description: Seconds from detecting the loss to finding the new primary.
                      required:
                        - from
                        - to
                        - at
                        - seconds
                    primaries:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            description: Member name.
                          process:
                            type: string
                            description: Changes when the member restarts.
                          lostAt:
                            description: When Quorate found it lost.
                            type: string
                          plannedAt:
                            description: When a planned switchover or restart of it was last seen.
                            type: string
                        required:
                          - name
                          - process
                      description: The primaries or leaders, and lost ones that have no successor yet.
                    changedAt:
                      type: string
                      description: Time of the reconcile that last changed this field.
                  required:
                    - count
                    - totalSeconds
                    - primaries
                    - changedAt
                source:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Address of the source.
                    phase:
                      type: string
                      enum:
                        - Checking
                        - Following
                        - Draining
                        - Detaching
                        - CleaningUp
                        - Promoted
                        - Demoting
                      description: The cluster takes writes in the phases CleaningUp and Promoted.
                    lag:
                      description: How far the cluster is behind, rounded. Absent if unknown.
                      type: string
                    message:
                      description: What is being done, or why it fails.
                      type: string
                    skipped:
                      description: What is not copied from the source.
                      type: array
                      items:
                        type: string
                    position:
                      description: The cluster's last position before its demotion.
                      type: string
                    pauseSeconds:
                      description: Time from the source's last write until the promoted cluster took writes.
                      type: number
                  required:
                    - name
                    - phase
                  description: Replication from spec.source.
                recovery:
                  type: object
                  properties:
                    latestBackup:
                      description: The newest Backup that a Restore accepts.
                      type: string
                    pitrSince:
                      description: The earliest time that a Restore accepts in "at".
                      type: string
                    pitrUntil:
                      description: The latest time that it accepts. Set only while archiving is behind.
                      type: string
                    afterKubernetesLoss:
                      description: What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.
                      type: object
                      properties:
                        backup:
                          type: string
                          description: Name of its Backup.
                        location:
                          type: string
                          description: Directory of the backup at its destination.
                        writesUntil:
                          description: Writes after this time would be lost.
                          type: string
                        maxLossSeconds:
                          description: The RPO, in seconds. Set instead of writesUntil while the archive is current.
                          type: integer
                          format: int64
                      required:
                        - backup
                        - location
                  description: What can be restored now.
                selector:
                  description: Label selector of the member pods, for HPA and VPA.
                  type: string
                readyMembers:
                  description: Number of ready members.
                  type: integer
                  format: int64
                currentVersion:
                  description: Lowest version that any member runs.
                  type: string
                targetVersion:
                  description: Target version of the upgrade in progress, if any.
                  type: string
                serviceName:
                  description: Name of the client Service.
                  type: string
                binding:
                  description: Secret with the connection details for applications.
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                  required:
                    - name
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.members
          statusReplicasPath: .status.readyMembers
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Members
          jsonPath: .spec.members
          description: Members desired.
          type: integer
        - name: Ready
          type: integer
          jsonPath: .status.readyMembers
          description: Members that are ready.
        - name: Version
          type: string
          jsonPath: .status.currentVersion
          description: Running version.
        - name: Phase
          type: string
          jsonPath: .status.phase
          description: Creating, Running or Failed.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since creation.
{{- end }}
