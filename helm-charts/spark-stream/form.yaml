title: Spark stream
properties:
  serverVersion:
    use: version
    description: Of the driver and of its executors.
    pattern: ^4\.[01]\.[0-9]{1,2}$
    words: a version that this chart supports, such as 4.1.4
    examples: ["4.1.4", "4.0.5"]
  main: {use: sparkMain}
  arguments: {use: sparkArguments}
  paused:
    type: boolean
    title: Paused
    description: Stops the driver. A copy of a stream starts paused.
    form: {group: Basics, level: advanced}
  maxLagSeconds:
    type: integer
    title: Lag limit
    description: The service is unhealthy when a query lags behind its input for longer than this. Allow at least two trigger intervals.
    minimum: 30
    maximum: 604800
    form: {group: Basics, unit: seconds}
  checkpoints:
    type: object
    title: Checkpoints
    properties:
      folder:
        type: string
        title: Checkpoint folder
        description: "In the bound object store. With a new one, every query starts over. Empty: checkpoints/NAMESPACE/NAME."
        pattern: ^$|^[A-Za-z0-9][A-Za-z0-9._/-]*$
        words: a folder of the bucket, such as checkpoints/clicks
        form: {group: Storage, level: advanced}
  driver: {use: sparkDriver}
  executors: {use: sparkExecutors}
  bindings:
    use: sparkBindings
    properties:
      objectStore: {description: "The binding Secret of an object store. Required, for the checkpoints."}
  connectors: {use: sparkConnectors}
  settings: {use: sparkSettings}
  networkPolicy: {use: sparkNetworkPolicy}
  image:
    use: image
    properties:
      tag: {description: "Empty: the server version. Otherwise it must begin with that version, such as 4.1.4-mine."}
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds the driver gets to shut down its executors.
