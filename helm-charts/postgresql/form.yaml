title: PostgreSQL
optional: [clientProbe]
properties:
  serverVersion:
    type: string
    title: Version
    description: A minor upgrade (18.6 to 18.7) is a restart. 17 to 18 is a guided upgrade.
    pattern: ^1[78]\.[0-9]{1,2}$
    words: a version that this chart supports, such as 18.4
    examples:
    - '18.7'
    - '17.12'
    form:
      group: Basics
      widget: list
  upgrade:
    type: object
    title: Major upgrade
    properties:
      from:
        type: string
        title: Previous version
        description: Set by the guided upgrade. While it names 17, the data of 17 is retained for a rollback.
        pattern: ^(1[78]\.[0-9]{1,2})?$
        words: a version that this chart supports, such as 17.12
        form: {group: Basics, level: advanced, hidden: true}
  replicas:
    type: integer
    title: Servers
    description: One primary; the others replicate from it, serve reads, and one of them is promoted when it fails. Replicas can be added and removed freely.
    minimum: 1
    maximum: 10
    form: {group: Basics}
  primary:
    type: integer
    title: Primary
    description: "Changing it switches over to the server with this ordinal, without losing acknowledged commits. After a failover or a restart, another server may be the primary."
    minimum: 0
    maximum: 9
    form: {group: Basics, level: advanced, showIf: {path: replicas, above: 1}, keepIfSet: true}
  synchronous:
    type: object
    title: Synchronous replication
    properties:
      replicas:
        type: integer
        title: Synchronous replicas
        description: "How many replicas must have a commit on disk before it is acknowledged. 0: none, and losing the primary may lose the latest commits. With 1 of two replicas, one may be unavailable."
        minimum: 0
        maximum: 9
        form: {group: Basics, level: advanced, showIf: {path: replicas, above: 1}, keepIfSet: true}
  patroni:
    type: object
    title: Patroni
    properties:
      index:
        type: string
        title: Package index
        description: With several servers, each fetches Patroni from here at its first start. PyPI or a mirror of it.
        pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/+-]*$
        words: "an address without a password, such as https://pypi.org/simple"
        form: {group: Advanced, showIf: {path: replicas, above: 1}}
      image: {use: otherImage, title: Python image}
  auth:
    type: object
    title: Access
    properties:
      database:
        type: string
        title: Database
        description: Created at the first start.
        pattern: ^[a-z][a-z0-9_]{0,62}$
        words: a name of at most 63 lowercase letters, digits and underscores starting with a letter, not template0 or template1
        not:
          enum:
          - template0
          - template1
        form:
          group: Basics
          immutable: true
      username:
        type: string
        title: User
        description: Owns the database. Not a superuser.
        pattern: ^[a-z][a-z0-9_]{0,62}$
        words: a name of at most 63 lowercase letters, digits and underscores starting with a letter, not postgres or replicator and nothing that begins with pg_
        form:
          group: Basics
          immutable: true
        not:
          anyOf:
          - const: postgres
          - const: replicator
          - pattern: ^pg_
      createDatabases:
        type: boolean
        title: User may create databases
        description: A table store needs it. Turning it off again revokes nothing.
        form: {group: Security}
      password:
        use: password
      adminPassword:
        use: password
        title: Superuser password
        description: The password of the user postgres. Generated if empty. 8 to 128 letters, digits and symbols, without spaces, quotes and backslashes.
        form:
          group: Security
          widget: password
          level: advanced
          generate: password
      replicationPassword:
        use: password
        title: Replication password
        description: Used between the servers, by the user replicator. Generated if empty. 8 to 128 letters, digits and symbols, without spaces, quotes and backslashes.
        form:
          group: Security
          widget: password
          level: advanced
          generate: password
      loginPasswords: {use: loginPasswords}
      seed: {use: seed}
  users:
    type: array
    title: Additional users
    description: Each has its own password in the Secret NAME-binding-USER. One that is removed from the list is dropped.
    maxItems: 100
    items:
      type: object
      required: [name]
      properties:
        name:
          type: string
          title: Name
          pattern: ^[a-z][a-z0-9_-]{0,38}[a-z0-9]$
          words: 2 to 40 lowercase letters, digits, hyphens and underscores that begin with a letter, and no name that PostgreSQL or the chart uses
          not: {pattern: "^(postgres|replicator|pgbouncer|public|none)$|^pg_|_(b|owner|readers|writers)$|(^|[-_])binding$"}
        access: {type: string, title: Access, description: "If omitted: write. With granted it has only what SQL grants it.", enum: [read, write, owner, granted]}
        database: {type: string, title: Database, description: "If omitted: auth.database."}
  databases:
    type: array
    title: Additional databases
    description: Created if missing. One that is removed from the list keeps its data.
    maxItems: 100
    items:
      type: object
      required: [name]
      properties:
        name:
          type: string
          title: Name
          pattern: ^[a-z][a-z0-9_-]{0,52}$
          words: at most 53 lowercase letters, digits, hyphens and underscores that begin with a letter, and no name that PostgreSQL uses
          not: {pattern: "^(postgres|pgbouncer|template[01]|pg)$|^pg_"}
        app: {type: string, title: App, description: "[NAMESPACE/]NAME of the app that the portal gives this database when it is bound."}
  logins: {use: logins}
  extensions:
    type: array
    title: Extensions
    description: Such as vector, postgis or pg_trgm. The first of pgvector and PostGIS restarts the servers with another image.
    uniqueItems: true
    maxItems: 100
    items: {type: string, pattern: "^[a-z][a-z0-9_-]{0,62}$", words: "the name of an extension, such as pg_trgm"}
    form: {group: Basics, widget: list, level: advanced}
  tls:
    use: tls
    properties:
      required:
        type: boolean
        title: Require TLS
        description: Connections without TLS are refused, also those from inside the cluster.
        form: {group: Security, level: advanced, showIf: {path: tls.enabled, equals: true}, keepIfSet: true}
  pooler:
    type: object
    title: Connection pooling
    properties:
      enabled:
        type: boolean
        title: Connection pooling
        description: PgBouncer lets many clients share few connections. The binding gets a pooled-uri.
        form: {group: Network}
      mode:
        type: string
        title: Pooling mode
        description: A client has its connection for one transaction or for its whole session. LISTEN and SET need a session.
        enum: [transaction, session]
        form: {group: Network, level: advanced, showIf: {path: pooler.enabled, equals: true}}
      maxClients:
        type: integer
        title: Pooled clients
        description: Each thousand needs about 64 MiB of pooler.resources.memory.
        minimum: 10
        maximum: 20000
        form: {group: Network, level: advanced, showIf: {path: pooler.enabled, equals: true}}
      resources: {use: resources, title: Pooler resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: PgBouncer image}
  settings:
    type: object
    title: Settings
    properties:
      maxConnections:
        type: integer
        title: Connections
        description: Maximum number of concurrent connections.
        minimum: 10
        maximum: 2000
        form:
          group: Size
          widget: slider
          step: 10
      sharedBuffers:
        type: string
        title: Shared buffers
        description: 'Memory for pages, such as 512MB. Empty: a quarter of the memory.'
        pattern: ^$|^[1-9][0-9]*(kB|MB|GB)$
        words: an amount with the unit kB, MB or GB, such as 512MB
        form:
          group: Advanced
      extra:
        type: object
        title: Additional settings
        description: "Settings of postgresql.conf, one per line as name: value."
        propertyNames:
          pattern: ^[a-z][a-z0-9_]*(\.[a-z0-9_]+)?$
          words: the name of a setting, such as work_mem
        additionalProperties:
          type:
          - string
          - number
          - boolean
          pattern: ^[^\r\n]*$
          words: one line
        form:
          group: Advanced
          widget: code
  resources:
    use: resources
    properties:
      memory:
        description: Request and limit of each server. At least 128Mi, or 256Mi with several servers.
  persistence:
    use: persistence
  service:
    use: publicService
    properties:
      type:
        description: "ClusterIP: inside the cluster. NodePort: a port of every node. LoadBalancer: a dedicated address, if the cluster provides one."
  bindings:
    type: object
    title: Bound services
    properties:
      objectStore: {use: binding, title: Object store, description: The binding Secret of an object store. Backups go there., form: {accepts: s3, showIf: {path: backup.enabled, equals: true}, keepIfSet: true}}
  backup:
    type: object
    title: Backups
    properties:
      enabled:
        type: boolean
        title: Backups to a bound object store
        description: In place of the organization's backup storage. These backups are not encrypted and get no test restores.
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}}
      schedule:
        type: string
        title: Base backup schedule
        description: "In UTC: minute, hour, day, month, day of the week."
        pattern: ^([0-9*,/-]+ ){4}[0-9*,/-]+$
        words: "a cron schedule of minute, hour, day, month and weekday: \"30 2 * * *\" is every night at half past two"
        form: {group: Storage, showIf: {path: backup.enabled, equals: true}}
      keep:
        type: integer
        title: Backups to keep
        description: WAL is kept back to the oldest backup. Any point in time since then can be restored.
        minimum: 1
        maximum: 365
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}, keepIfSet: true}
      archiveTimeout:
        type: integer
        title: WAL archive timeout
        description: If all servers are lost at once, at most this much time of writes is lost.
        minimum: 10
        maximum: 3600
        form: {group: Storage, level: advanced, unit: seconds, showIf: {path: backup.enabled, equals: true}, keepIfSet: true}
      prefix:
        type: string
        title: Folder in the bucket
        description: "Empty: NAMESPACE/NAME."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}}
      processes:
        type: integer
        title: Backup processes
        description: The number of parallel processes for a base backup or a restore. Each needs about 40 MiB of backup.resources.memory.
        minimum: 1
        maximum: 32
      resources: {use: resources, title: Backup sidecar resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {type: object, title: Unused image, description: Accepted from values that were written for versions before 2.0.0., additionalProperties: true}
  pgbackrest:
    type: object
    title: pgBackRest
    properties:
      image: {use: otherImage, title: pgBackRest image}
  archive:
    type: object
    title: Archive in the backup storage
    properties:
      secret:
        type: string
        title: Archive Secret
        description: Set by the portal. The Secret with the bucket and the keys.
        pattern: ^$|^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$
        words: the name of a Secret, such as orders-archive
      prefix:
        type: string
        title: Archive folder
        description: Set by the portal. The folder that the encrypted WAL goes to.
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
      restore:
        type: boolean
        title: Restore from the archive
        description: Set by the portal. restore.prefix is an encrypted folder in this bucket.
  restore:
    type: object
    title: Restore
    properties:
      prefix:
        type: string
        title: Restore from
        description: "A backup folder in the bound object store, such as NAMESPACE/NAME. Read only at the first start. Empty: an empty database."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced, installOnly: true, showIf: {path: restore.prefix, not: ""}, keepIfSet: true}
      time:
        type: string
        title: Recovery target time
        description: "Such as 2026-11-27 04:30:00+00. Empty: the end of the archived WAL."
        pattern: ^$|^20[0-9]{2}-[01][0-9]-[0-3][0-9][ T][0-2][0-9]:[0-5][0-9](:[0-5][0-9](\.[0-9]{1,6})?)?(Z|[+-][01][0-9](:?[0-5][0-9])?)$
        words: "a timestamp with its time zone, such as 2026-03-01T12:30:00Z"
        form: {group: Storage, level: advanced, installOnly: true, showIf: {path: restore.prefix, not: ""}, keepIfSet: true}
      follow:
        type: boolean
        title: Standby
        description: Stays read-only and keeps replaying that archive. Turning it off promotes the standby.
  metrics:
    use: metrics
    properties:
      resources: {use: resources, title: Exporter resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Exporter image}
  networkPolicy:
    use: networkPolicy
  image:
    use: image
  extensionImage:
    use: otherImage
    title: Image with pgvector and PostGIS
    properties:
      tag: null
      digest: null
      tags:
        type: array
        title: Tags
        description: For versions of the server that the package does not know yet. The first tag that begins with the version is used.
        maxItems: 20
        items:
          type: string
          pattern: ^1[78]\.[0-9]{1,2}-[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9_.-]{1,80})?$
          words: a tag that begins with the versions of PostgreSQL and PostGIS, such as 18.7-3.7.0-standard-trixie
      postgis17: &postgis
        type: string
        title: PostGIS version in the tag
        description: Deprecated. Set tags instead.
        pattern: ^([0-9][0-9.-]{0,30})?$
        words: a version such as 3.6.4
      postgis18: *postgis
  nodeSelector:
    use: nodeSelector
  tolerations:
    use: tolerations
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
  clusterDomain:
    use: clusterDomain
  fullnameOverride:
    use: fullnameOverride
  global:
    use: global
