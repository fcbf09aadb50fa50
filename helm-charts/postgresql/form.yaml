title: PostgreSQL
properties:
  serverVersion:
    type: string
    title: Version
    description: A later minor version (18.6 to 18.7) is a restart. The major version cannot change once there are data.
    pattern: ^1[78]\.[0-9]{1,2}$
    words: a version that this chart knows, such as 18.4
    examples:
    - '18.6'
    - '17.12'
    form:
      group: Basics
      widget: list
  replicas:
    type: integer
    title: Servers
    description: One primary; the others follow it, answer reads and can take its place. They come and go freely.
    minimum: 1
    maximum: 10
    form: {group: Basics}
  primary:
    type: integer
    title: Primary
    description: "The number of the server that takes the writes. A change hands over to another one, without losing what was acknowledged."
    minimum: 0
    maximum: 9
    form: {group: Basics, level: advanced}
  synchronous:
    type: object
    title: Synchronous replication
    properties:
      replicas:
        type: integer
        title: Copies before a commit is acknowledged
        description: "How many replicas have it on disk. 0: none, and the loss of the primary may lose the last commits. With 1 of two replicas, one may be unavailable."
        minimum: 0
        maximum: 9
        form: {group: Basics, level: advanced}
  auth:
    type: object
    title: Access
    properties:
      database:
        type: string
        title: Database
        description: Made at the first start.
        pattern: ^[a-z][a-z0-9_]{0,62}$
        words: a name of at most 63 small letters, digits and underscores with a letter first, not template0 or template1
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
        words: a name of at most 63 small letters, digits and underscores with a letter first, not postgres or replicator and nothing that begins with pg_
        form:
          group: Basics
          immutable: true
        not:
          anyOf:
          - const: postgres
          - const: replicator
          - pattern: ^pg_
      password:
        use: password
      adminPassword:
        use: password
        title: Password of the superuser
        description: Of the user postgres. Generated when it is empty. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
        form:
          group: Security
          widget: password
          level: advanced
          generate: password
      replicationPassword:
        use: password
        title: Password of the replicas
        description: With which the servers speak to each other, as the user replicator. Generated when it is empty. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
        form:
          group: Security
          widget: password
          level: advanced
          generate: password
      seed: {use: seed}
  settings:
    type: object
    title: Settings
    properties:
      maxConnections:
        type: integer
        title: Connections
        description: At the same time.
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
        title: More settings
        description: 'Settings of postgresql.conf, one a line as name: value.'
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
        description: Kept free for each server, and the limit. At least 128Mi.
  persistence:
    use: persistence
  service:
    use: service
    properties:
      type:
        description: 'ClusterIP: inside the cluster. NodePort: a port of every node. LoadBalancer: an address of its own, if the cluster gives any.'
  bindings:
    type: object
    title: Bound services
    properties:
      objectStore: {use: binding, title: Object store, description: The binding Secret of an object store. Backups go there., form: {accepts: s3}}
  backup:
    type: object
    title: Backups
    properties:
      enabled:
        type: boolean
        title: Backups
        description: A copy of all data by schedule, and the log as it is written, in the bound object store.
        form: {group: Storage}
      schedule:
        type: string
        title: When all data are copied
        description: "In UTC: minute, hour, day, month, day of the week."
        pattern: ^([0-9*,/-]+ ){4}[0-9*,/-]+$
        words: "a schedule of cron, minute, hour, day, month and weekday: \"30 2 * * *\" is every night at half past two"
        form: {group: Storage, showIf: {path: backup.enabled, equals: true}}
      keep:
        type: integer
        title: Copies to keep
        description: The log goes back to the oldest. Any moment since then can be restored.
        minimum: 1
        maximum: 365
        form: {group: Storage, showIf: {path: backup.enabled, equals: true}}
      archiveTimeout:
        type: integer
        title: Log is stored at the latest after
        description: When all servers are lost at once, at most so much is lost.
        minimum: 10
        maximum: 3600
        form: {group: Storage, level: advanced, unit: seconds, showIf: {path: backup.enabled, equals: true}}
      prefix:
        type: string
        title: Folder in the bucket
        description: "Empty: NAMESPACE/NAME."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced, showIf: {path: backup.enabled, equals: true}}
      resources: {use: resources, title: Size of what carries the backups, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Image with curl}
  restore:
    type: object
    title: Restore
    properties:
      prefix:
        type: string
        title: Begin with the backups in
        description: "A folder of backups in the bound object store, such as NAMESPACE/NAME. Read at the first start alone. Empty: an empty database."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._-]*(/[A-Za-z0-9][A-Za-z0-9._-]*)*$
        words: a folder of the bucket without a slash at either end, such as backups/orders
        form: {group: Storage, level: advanced}
      time:
        type: string
        title: As of
        description: "Such as 2026-11-27 04:30:00+00. Empty: as late as there is log."
        pattern: ^$|^20[0-9]{2}-[01][0-9]-[0-3][0-9][ T][0-2][0-9]:[0-5][0-9](:[0-5][0-9](\.[0-9]{1,6})?)?(Z|[+-][01][0-9](:?[0-5][0-9])?)$
        words: "a moment with its time zone, such as 2026-03-01T12:30:00Z"
        form: {group: Storage, level: advanced}
  metrics:
    use: metrics
    properties:
      resources: {use: resources, title: Size of the exporter, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Image of the exporter}
  networkPolicy:
    use: networkPolicy
  image:
    use: image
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
