title: NATS
optional: [clientProbe]
properties:
  serverVersion:
    pattern: ^2\.(1[5-9]|[2-9][0-9])\.[0-9]+$
    words: a version that this chart supports, such as 2.15.3
    examples: [2.15.3]
  replicas:
    description: 1 for development, 3 to tolerate the loss of one.
    enum: [1, 3]
    form: {immutable: true}
  settings:
    type: object
    title: Settings
    optional: [writersPurge]
    properties:
      sync:
        type: string
        title: Sync to disk
        description: "always: before a message is acknowledged. An interval is faster, but a power failure can lose what was acknowledged in it."
        enum: [always, 1s, 10s, 2m]
        form: {group: Storage}
      writersPurge: {type: boolean, title: Writers may purge, description: "Users with write access may purge any stream. They need that to replace or delete an object. The portal turns it on for new services.", form: {group: Advanced}}
      maxPayloadKiB: {type: integer, title: Maximum message size, description: Larger messages are refused., minimum: 1, maximum: 8192, form: {group: Advanced, unit: KiB}}
      maxConnections: {type: integer, title: Connections, description: The maximum number of connections that each server accepts., minimum: 10, maximum: 1000000, form: {group: Advanced}}
  metrics: {use: exporterMetrics}
