title: Spark job
properties:
  serverVersion:
    use: version
    description: The Spark version of the driver and its executors.
    pattern: ^4\.[01]\.[0-9]{1,2}$
    words: a version that this chart supports, such as 4.1.4
    examples: ["4.1.4", "4.0.5"]
  main: {use: sparkMain}
  arguments: {use: sparkArguments}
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
    description: How often the program is retried when it fails. An eviction does not count.
    minimum: 0
    maximum: 20
    form: {group: Basics}
  timeoutSeconds:
    type: integer
    title: Time limit
    description: "The limit for all attempts together. 0: no limit."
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
  driver: {use: sparkDriver}
  executors: {use: sparkExecutors}
  bindings: {use: sparkBindings}
  connectors: {use: sparkConnectors}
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
  settings: {use: sparkSettings}
  networkPolicy: {use: sparkNetworkPolicy}
  image:
    use: image
    properties:
      tag: {description: "Empty: the server version. Otherwise it must begin with that version, such as 4.1.4-mine."}
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds the driver gets to shut down its executors.
