title: Apache Spark
optional: [tables]
properties:
  serverVersion:
    use: version
    description: The Spark version of the master, the workers and Spark Connect. They are upgraded together, which ends Spark Connect sessions.
    pattern: ^4\.[01]\.[0-9]{1,2}$
    words: a version that this chart supports, such as 4.1.4
    examples: ["4.1.4", "4.0.5"]
  auth:
    type: object
    title: Access
    properties:
      token:
        use: password
        title: Token
        description: Authenticates Spark Connect clients. Generated if empty. 16 to 128 letters, digits, - and _.
        pattern: ^$|^[A-Za-z0-9_-]{16,128}$
        words: 16 to 128 letters, digits, hyphens and underscores
      secret:
        use: password
        title: Shared secret
        description: Authenticates the master, the workers and applications to each other. Generated if empty. 16 to 128 letters, digits, - and _.
        pattern: ^$|^[A-Za-z0-9_-]{16,128}$
        words: 16 to 128 letters, digits, hyphens and underscores
        form: {level: advanced}
      seed: {use: seed}
  workers:
    type: object
    title: Workers
    properties:
      replicas:
        type: integer
        title: Workers
        description: Each runs as many tasks at once as it has cores.
        minimum: 1
        maximum: 100
        form: {group: Basics, showIf: {path: workers.autoscaling.enabled, equals: false}}
      autoscaling:
        use: autoscaling
        properties:
          minimum: {title: Minimum workers, description: The number of workers kept when idle., form: {showIf: {path: workers.autoscaling.enabled, equals: true}}}
          maximum: {title: Maximum workers, description: "The upper limit of workers under any load.", form: {showIf: {path: workers.autoscaling.enabled, equals: true}}}
          enabled: {description: The plan or the values scale the workers by CPU. Turn this off to scale them by hand or by a policy., form: {showIf: {path: workers.autoscaling.enabled, equals: true}}}
          cpuPercent: {form: {showIf: {path: workers.autoscaling.enabled, equals: true}}}
      cores:
        type: integer
        title: Worker cores
        description: The number of tasks it runs concurrently. May exceed the CPU request if tasks mostly wait.
        minimum: 1
        maximum: 64
        form: {group: Size}
      resources:
        use: resources
        title: Worker resources
        properties:
          cpu: {title: Worker CPU, description: "CPU request of each worker, in cores."}
          memory: {title: Worker memory, description: "Request and limit of each worker. At least 1Gi: about two thirds are the heap of the executor."}
          cpuLimit: {title: Worker CPU limit, description: "The maximum CPU. If empty, the pod can use whatever the node has free."}
      scratch:
        type: string
        title: Scratch space
        description: Ephemeral storage for data that spills from memory. A worker that needs more is restarted.
        pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
        words: an amount with the unit Mi, Gi or Ti, such as 10Gi
        form: {group: Storage, widget: quantity, unit: GiB}
  connect:
    type: object
    title: Spark Connect
    properties:
      executors:
        type: object
        title: Executors
        properties:
          minimum:
            type: integer
            title: Minimum executors
            description: Kept while Spark Connect is idle, so that the next query starts at once.
            minimum: 0
            maximum: 100
            form: {group: Size, level: advanced}
          maximum:
            type: integer
            title: Maximum executors
            description: Spark Connect uses at most this many workers.
            minimum: 1
            maximum: 100
            form: {group: Size, level: advanced}
      resources:
        use: resources
        title: Spark Connect resources
        properties:
          cpu: {title: Spark Connect CPU, description: "CPU request, in cores."}
          memory: {title: Spark Connect memory, description: "Request and limit. At least 1Gi. Results that clients collect must fit in it."}
          cpuLimit: {title: Spark Connect CPU limit, description: "The maximum CPU. If empty, the pod can use whatever the node has free."}
  master:
    type: object
    title: Master
    properties:
      resources:
        use: resources
        title: Master resources
        properties:
          cpu: {title: Master CPU, description: "CPU request, in cores.", form: {level: advanced}}
          memory: {title: Master memory, description: "Request and limit. At least 384Mi.", form: {level: advanced}}
          cpuLimit: {title: Master CPU limit, description: "The maximum CPU. If empty, the pod can use whatever the node has free."}
      persistence:
        use: persistence
        title: Master storage
        properties:
          size: {title: Master volume size, description: "Stores the state of workers and applications. It can be expanded later if the storage class allows it; it cannot shrink."}
  history:
    type: object
    title: History server
    properties:
      enabled:
        type: boolean
        title: History server
        description: Shows applications, including finished ones. Needs a bound object store or a volume claim.
        form: {group: Monitoring}
      claim:
        type: string
        title: Event log volume claim
        description: "A PersistentVolumeClaim in the same namespace that several pods may mount. Empty: the bound object store."
        pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
        words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
        form: {group: Monitoring, level: advanced, showIf: {path: history.enabled, equals: true}}
      days:
        type: integer
        title: Retention
        description: Older logs are removed.
        minimum: 1
        maximum: 3650
        form: {group: Monitoring, unit: days, showIf: {path: history.enabled, equals: true}}
      resources:
        use: resources
        title: History server resources
        properties:
          cpu: {title: History server CPU, form: {level: advanced, showIf: {path: history.enabled, equals: true}}}
          memory: {title: History server memory, description: "Request and limit. At least 512Mi.", form: {level: advanced, showIf: {path: history.enabled, equals: true}}}
          cpuLimit: {title: History server CPU limit, form: {showIf: {path: history.enabled, equals: true}}}
  bindings: {use: sparkBindings}
  tables:
    type: object
    title: Tables
    properties:
      maintenance:
        type: string
        title: Table maintenance
        description: "When small files are compacted and snapshots older than five days expire, as a cron schedule in UTC. Empty: never."
        pattern: ^$|^[0-9*/,-]+( +[0-9A-Za-z*/,-]+){4}$
        words: "five cron fields: minute, hour, day, month and day of the week"
        maxLength: 100
        form: {group: Storage, level: advanced, showIf: {path: bindings.database, not: ""}}
  connectors:
    type: object
    title: Connectors
    properties:
      source:
        type: string
        title: Connector source
        description: "The official image has no connectors. download: fetch them from the repository below at each start, and verify their digests. image: your image includes them."
        enum: [download, image]
        form: {group: Advanced}
      repository:
        type: string
        title: Maven repository
        description: The pods fetch the connectors from here.
        pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
        words: "an address without a password, such as https://repo1.maven.org/maven2"
        form: {group: Advanced, showIf: {path: connectors.source, equals: download}}
  settings:
    type: object
    title: Settings
    properties:
      extra:
        use: settings
        description: "Settings of Spark Connect and its executors, one per line as name: value."
        propertyNames: {pattern: "^spark\\.[A-Za-z][A-Za-z0-9._-]*$", words: "the name of a setting of Spark, such as spark.sql.shuffle.partitions"}
  service: {use: service}
  ingress:
    use: ingress
    properties:
      enabled: {title: Ingress for the web UI, description: "Exposes the master's web UI through the cluster's ingress controller. It requires no password."}
      host: {description: "A host name, such as spark.example.org. It must resolve to the ingress controller."}
      path: null
  image:
    use: image
    properties:
      tag: {description: "Empty: the server version. Otherwise it must begin with that version, such as 4.1.4-mine."}
      user: {type: integer, title: User ID, description: "The UID of the image's user: 185 in apache/spark, 1000 in jupyter/pyspark-notebook.", minimum: 1, maximum: 999999, form: {group: Advanced}}
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds a worker gets to decommission.
