title: RabbitMQ
optional: [clientProbe]
properties:
  serverVersion:
    pattern: ^4\.3\.([6-9]|[1-9][0-9])$
    words: a version that this chart supports, such as 4.3.8
    examples: [4.3.8]
  replicas:
    description: 1 for development, 3 to tolerate the loss of one. Servers can be added but not removed.
    enum: [1, 3, 5, 7]
  settings:
    type: object
    title: Settings
    properties:
      extra:
        use: settings
        description: "Settings of rabbitmq.conf, one per line as name: value."
  resources:
    properties:
      memory: {description: "Request and limit of each server. At least 384Mi. Publishers are blocked while 60 % of it is in use."}
  service: null
