title: Apache Kafka
properties:
  serverVersion:
    use: version
    description: Brokers restart one by one. A later series reads the data of an earlier one, not the other way round.
    pattern: ^4\.[2-9]\.[0-9]{1,2}$
    words: a version that this chart knows, such as 4.3.1
    examples: ["4.3.1", "4.2.1"]
  replicas:
    type: integer
    title: Brokers
    description: That keep records. 1 for development, 3 or more to survive the loss of one.
    minimum: 1
    maximum: 30
    form: {group: Basics}
  controllers:
    type: integer
    title: Controllers of their own
    description: "0: the brokers are controllers too, 1 or 3 of them. 3 or 5: so many more pods that only control, for any number of brokers from 3 on."
    enum: [0, 3, 5]
    form: {group: Basics}
  auth:
    type: object
    title: Access
    properties:
      username: {use: username, description: May do everything., not: {const: node}, words: "a name of at most 63 small letters, digits and underscores with a letter first, not node"}
      mechanism:
        type: string
        title: Sign in with
        description: "PLAIN: the password is compared as it is. SCRAM-SHA-512: the password does not travel."
        enum: [PLAIN, SCRAM-SHA-512]
        form: {group: Security}
      password: {use: password}
      internalPassword:
        use: password
        title: Password between the brokers
        description: Made by the chart when it is empty, and kept. It stays as it is once there are data. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
        form: {level: advanced, immutable: true, generate: chart}
      seed: {use: seed}
  users:
    type: array
    title: More users
    description: "Each with a Secret of its own, NAME-binding-USER. They sign in with SCRAM-SHA-512."
    examples: [[{name: reader, topics: ["orders*"], may: [read], groups: [billing]}]]
    maxItems: 50
    items:
      type: object
      required: [name, topics, may]
      properties:
        name: {type: string, title: User, pattern: "^[a-z][a-z0-9-]{0,40}$", words: "a name of at most 41 small letters, digits and hyphens, with a letter first"}
        topics:
          type: array
          title: Topics
          description: Names, or the beginning of names with a * behind.
          minItems: 1
          items: {type: string, pattern: "^[A-Za-z0-9._-]{1,200}[*]?$|^[*]$", words: "a name, or its beginning with a * behind, such as orders-*"}
        may:
          type: array
          title: May
          minItems: 1
          items: {enum: [read, write, create, describe, delete, alter]}
        groups:
          type: array
          title: Consumer groups
          items: {type: string, pattern: "^[A-Za-z0-9._-]{1,200}[*]?$|^[*]$", words: "a name, or its beginning with a * behind, such as orders-*"}
    form: {group: Security, widget: code, level: advanced}
  tls:
    type: object
    title: Encryption
    properties:
      enabled:
        type: boolean
        title: Encrypt what clients send
        description: Clients speak TLS, and know the server by a certificate of yours.
        form: {group: Security}
      secret:
        type: string
        title: Certificate
        description: A Secret with tls.crt and tls.key. The key in PKCS#8, as cert-manager makes it with the encoding PKCS8.
        pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
        words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
        form: {group: Security, widget: secretRef, showIf: {path: tls.enabled, equals: true}}
  resources:
    use: resources
    properties: {memory: {description: "Kept free for each broker, and the limit. At least 640Mi."}}
  controller:
    type: object
    title: Controllers
    properties:
      resources:
        use: resources
        properties:
          cpu: {title: CPU of a controller, form: {level: advanced, showIf: {path: controllers, equals: 3}}}
          memory: {title: Memory of a controller, description: "Kept free for each controller, and the limit. At least 448Mi.", form: {level: advanced, showIf: {path: controllers, equals: 3}}}
          cpuLimit: {title: CPU limit of a controller, form: null}
      persistence:
        use: persistence
        properties:
          size: {title: Volume size of a controller, form: {level: advanced, showIf: {path: controllers, equals: 3}}}
          storageClass: {title: Storage class of the controllers, form: null}
  persistence: {use: persistence}
  topics:
    type: object
    title: Topics
    properties:
      declared:
        type: array
        title: Topics
        description: Made when they are not there; partitions are added, settings are kept as they stand here. None is removed.
        examples: [[{name: orders, partitions: 6, settings: {retention.ms: 604800000}}]]
        maxItems: 200
        items:
          type: object
          required: [name]
          properties:
            name: {type: string, title: Topic, pattern: "^[A-Za-z0-9._-]{1,200}$", words: "a name of at most 200 letters, digits, dots, underscores and hyphens"}
            partitions: {type: integer, title: Partitions, minimum: 1, maximum: 1000}
            replicas: {type: integer, title: Replicas, minimum: 1, maximum: 9}
            settings:
              type: object
              title: Settings
              propertyNames: {pattern: "^[a-z][a-z.]*$", words: "the name of a setting, such as retention.ms"}
              additionalProperties: {type: [string, number, boolean], pattern: "^[^\\s,]*$", words: "a value without spaces and commas"}
        form: {group: Basics, widget: code, level: advanced}
      autoCreate:
        type: boolean
        title: Create topics on first use
        description: "Off: a misspelt name is an error, not a new topic."
        form: {group: Advanced}
      partitions: {type: integer, title: Partitions, description: Of a topic that does not say., minimum: 1, maximum: 100, form: {group: Advanced}}
      retentionHours: {type: integer, title: Keep records, description: "In topics that do not say. -1: for ever.", minimum: -1, maximum: 87600, form: {group: Storage, unit: hours}}
      maxMessageBytes: {type: integer, title: Largest batch, description: In bytes., minimum: 1024, maximum: 104857600, form: {group: Advanced, unit: bytes}}
  settings:
    type: object
    title: Settings
    properties:
      heap:
        type: string
        title: Heap
        description: "Of the Java process, such as 512m. Empty: up to half of the memory."
        pattern: ^$|^[1-9][0-9]*[mg]$
        words: an amount with the unit m or g, such as 512m
        form: {group: Advanced}
      extra: {use: settings, description: "Settings of server.properties, one a line as name: value.", propertyNames: {pattern: "^[a-z][a-z0-9.]*$", words: "the name of a setting, such as log.retention.hours"}}
  clusterId:
    type: string
    title: Cluster id
    description: 22 letters, digits, - and _ that stand for 16 bytes. Made by the chart when it is empty, and kept with the data.
    pattern: ^$|^[A-Za-z0-9_-]{21}[AQgw]$
    words: the 22 signs of a cluster id, such as MkU3OEVBNTcwNTJENDM2Qg
    form: {group: Advanced, immutable: true, generate: chart}
  external:
    type: object
    title: Outside the cluster
    properties:
      enabled:
        type: boolean
        title: Reachable from outside the cluster
        description: Each broker gets a port of the cluster’s nodes.
        form: {group: Network}
      firstNodePort:
        type: integer
        title: First port
        description: Broker 0 has this port, broker 1 the next.
        minimum: 1
        maximum: 65533
        form: {group: Network, showIf: {path: external.enabled, equals: true}}
      host:
        type: string
        title: Name or address
        description: "Under which clients reach the nodes of the cluster. Empty: the address of each."
        pattern: ^$|^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$
        words: a host name in small letters, or an IP address, such as kafka.example.org
        form: {group: Network, level: advanced, showIf: {path: external.enabled, equals: true}}
  metrics:
    use: metrics
    properties:
      resources: {use: resources, title: Size of the exporter, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Image of the exporter}
  networkPolicy: {use: networkPolicy}
  scaleIn: {use: scaleIn}
  image: {use: image}
  nodeSelector: {use: nodeSelector}
  tolerations: {use: tolerations}
  terminationGracePeriodSeconds: {use: terminationGracePeriodSeconds}
  clusterDomain: {use: clusterDomain}
  fullnameOverride: {use: fullnameOverride}
  global: {use: global}
