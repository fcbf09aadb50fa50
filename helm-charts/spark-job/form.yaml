title: Spark job
properties:
  serverVersion:
    use: version
    description: Of the driver and of its executors.
    pattern: ^4\.[01]\.[0-9]{1,2}$
    words: a version that this chart supports, such as 4.1.4
    examples: ["4.1.4", "4.0.5"]
  main:
    type: object
    title: Program
    properties:
      text:
        type: string
        title: Program
        description: In Python. Not used when there is a file.
        maxLength: 200000
        form: {group: Basics, widget: code, showIf: {path: main.file, equals: ""}}
      file:
        type: string
        title: File
        description: "s3a://BUCKET/report.py in the bound object store, or local:///opt/report.jar in the image. Empty: the program above."
        pattern: ^$|^s3a://[a-z0-9][a-z0-9.-]*/[^\s]+\.(py|jar)$|^local:///[^\s]+\.(py|jar)$
        words: "a .py or .jar file of the bound object store or of the image, such as s3a://jobs/report.py"
        form: {group: Basics}
      class:
        type: string
        title: Main class
        description: The class of the jar that has the main method.
        pattern: ^$|^[A-Za-z_][A-Za-z0-9_$]*(\.[A-Za-z_][A-Za-z0-9_$]*)*$
        words: the name of a class, such as org.example.Report
        form: {group: Basics, level: advanced, showIf: {path: main.file, not: ""}, keepIfSet: true}
  arguments:
    type: array
    title: Arguments
    description: One per line. Visible to anyone who can read pods.
    maxItems: 100
    items: {type: string, pattern: "^[^\\x00-\\x08\\x0a-\\x1f\\x7f]*$", words: "one line without control characters"}
    form: {group: Basics, widget: list}
  run:
    type: integer
    title: Run
    description: "Change this number to run the same job again."
    minimum: 1
    maximum: 1000000
    form: {group: Basics, level: advanced}
  schedule: {use: runSchedule}
  runOnChange: {use: runOnChange}
  retries:
    type: integer
    title: Retries
    description: When the program fails. A pod that is evicted does not count.
    minimum: 0
    maximum: 20
    form: {group: Basics}
  timeoutSeconds:
    type: integer
    title: Time limit
    description: "For all attempts together. 0: no limit."
    minimum: 0
    maximum: 2592000
    form: {group: Basics, unit: seconds, level: advanced}
  keepSeconds:
    type: integer
    title: Log retention
    description: "Counted from the end of the run. 0: until the service is uninstalled. Once the Job is deleted, the next change runs it again."
    minimum: 0
    maximum: 2592000
    form: {group: Basics, unit: seconds, level: advanced}
  driver:
    type: object
    title: Driver
    properties:
      resources:
        use: resources
        title: Driver resources
        properties:
          cpu: {title: Driver CPU, description: "CPU request, in cores."}
          memory: {title: Driver memory, description: "Request and limit. At least 1Gi. Collected results must fit in it."}
          cpuLimit: {title: Driver CPU limit, description: "The most CPU that may be used. Empty: whatever the node has free."}
  executors:
    type: object
    title: Executors
    properties:
      number:
        type: integer
        title: Executors
        description: Pods that run tasks in parallel.
        minimum: 1
        maximum: 200
        form: {group: Size}
      cores:
        type: integer
        title: Executor cores
        description: The number of tasks it runs concurrently.
        minimum: 1
        maximum: 64
        form: {group: Size}
      resources:
        use: resources
        title: Executor resources
        properties:
          cpu: {title: Executor CPU, description: "CPU request of each executor, in cores."}
          memory: {title: Executor memory, description: "Request and limit of each executor. At least 1Gi: about two thirds are its heap."}
          cpuLimit: {title: Executor CPU limit, description: "The most CPU that may be used. Empty: whatever the node has free."}
      scratch:
        type: string
        title: Scratch space
        description: Disk of the node for what does not fit in memory.
        pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
        words: an amount with the unit Mi, Gi or Ti, such as 10Gi
        form: {group: Storage, widget: quantity, unit: GiB}
  bindings:
    type: object
    title: Bound services
    properties:
      kafka: {use: binding, title: Kafka, description: The binding Secret of a Kafka service., form: {accepts: kafka}}
      cassandra: {use: binding, title: Cassandra, description: The binding Secret of a Cassandra service., form: {accepts: cassandra}}
      objectStore: {use: binding, title: Object store, description: The binding Secret of an object store., form: {accepts: s3}}
  connectors:
    type: object
    title: Connectors
    properties:
      source:
        type: string
        title: Connector source
        description: "The official image has none. download: from the repository below at each start, checked by their digests. image: the image has them."
        enum: [download, image]
        form: {group: Advanced}
      repository:
        type: string
        title: Maven repository
        description: The pod fetches the connectors from here.
        pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
        words: "an address without a password, such as https://repo1.maven.org/maven2"
        form: {group: Advanced, showIf: {path: connectors.source, equals: download}}
  history:
    type: object
    title: History
    properties:
      folder:
        type: string
        title: Event log folder
        description: "In the bound object store: spark-events/NAME shows the run in the history server of the Spark service NAME. Empty: no event log."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._/-]*$
        words: a folder of the bucket, such as spark-events/reports
        form: {group: Monitoring}
  settings:
    type: object
    title: Settings
    properties:
      extra:
        use: settings
        description: "Settings of Spark, one per line as name: value."
        propertyNames: {pattern: "^spark\\.[A-Za-z][A-Za-z0-9._-]*$", words: "the name of a setting of Spark, such as spark.sql.shuffle.partitions"}
  networkPolicy:
    type: object
    title: Network policy
    properties:
      enabled:
        type: boolean
        title: Network policy
        description: Only its executors reach the driver, on clusters that enforce network policies.
        form: {group: Network, level: advanced}
  image:
    use: image
    properties:
      tag: {description: "Empty: the server version. Otherwise it must begin with that version, such as 4.1.4-mine."}
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds the driver gets to shut down its executors.
