title: Object store
optional: [logins, tls, sync, clientProbe]
properties:
  serverVersion:
    use: version
    description: Servers restart one at a time. A later version reads the data of an earlier one, not the other way round.
    pattern: ^4\.(4[7-9]|[5-9][0-9])$
    words: a version that this chart supports, such as 4.55
    examples: ["4.55", "4.47"]
  users:
    type: array
    title: Users
    description: "Each has its own access key, stored in a Secret: NAME-binding for the first user, NAME-binding-USER for the others."
    examples: [[{name: app, buckets: [data]}, {name: reports, buckets: [data], actions: [Read, List]}]]
    minItems: 1
    maxItems: 50
    items:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          type: string
          title: Name
          pattern: ^[a-z][a-z0-9-]{0,20}$
          words: a name of at most 21 lowercase letters, digits and hyphens, starting with a letter
        buckets:
          type: array
          title: Buckets
          description: The declared buckets that the user may access. If omitted, those of the first user.
          minItems: 1
          uniqueItems: true
          items: {type: string}
        actions:
          type: array
          title: Permissions
          description: If omitted, all of them. Admin allows changing the bucket itself.
          minItems: 1
          uniqueItems: true
          items: {enum: [Read, Write, List, Tagging, Admin]}
        accessKeyId:
          type: string
          title: Access key
          description: Generated if omitted.
          pattern: ^[A-Za-z0-9]{8,64}$
          words: a key of eight to 64 letters and digits
        secretAccessKey:
          type: string
          title: Secret key
          description: Generated if omitted.
          pattern: ^[A-Za-z0-9+/]{16,64}$
          words: a secret key of 16 to 64 letters, digits, + and /
          writeOnly: true
    form: {group: Basics, widget: list}
  buckets:
    type: array
    title: Buckets
    description: Created if missing. A bucket that is removed from the list is left unchanged.
    examples: [[{name: data}, {name: archive, versioning: true}]]
    minItems: 1
    maxItems: 200
    items:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          type: string
          title: Name
          pattern: ^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$
          words: a name of three to 63 lowercase letters, digits and hyphens, with a letter or digit at both ends
        versioning:
          type: boolean
          title: Versioning
          description: "True: overwritten or deleted objects can be read by version. False on a versioned bucket: no new versions are created."
    form: {group: Basics, widget: list}
  replicas:
    type: integer
    title: S3 servers
    description: 1 without volume servers.
    minimum: 1
    maximum: 20
    form: {group: Basics, showIf: {path: volume.replicas, above: 0}, keepIfSet: true}
  volume:
    type: object
    title: Volume servers
    properties:
      replicas:
        type: integer
        title: Volume servers
        description: "They store the objects. 0: a single all-in-one server, which can become several, but not the other way round."
        minimum: 0
        maximum: 50
        form: {group: Basics}
      resources:
        use: resources
        title: Volume server resources
        properties:
          cpu: {title: Volume server CPU, form: {showIf: {path: volume.replicas, above: 0}}}
          memory: {title: Volume server memory, description: "Request and limit of each. At least 192Mi.", form: {showIf: {path: volume.replicas, above: 0}}}
          cpuLimit: {title: Volume server CPU limit, form: {showIf: {path: volume.replicas, above: 0}}}
      persistence:
        use: persistence
        title: Volume server storage
        properties:
          size: {title: Volume size per volume server, form: {showIf: {path: volume.replicas, above: 0}}}
          storageClass: {title: Volume server storage class, form: {showIf: {path: volume.replicas, above: 0}}}
  copies:
    type: integer
    title: Copies per object
    description: Fixed once there are volume servers. Each copy is on a different one. With 2 copies and three servers, one server may be lost.
    enum: [1, 2, 3]
    form: {group: Basics, showIf: {path: volume.replicas, above: 0}, keepIfSet: true}
  sync:
    type: boolean
    title: Sync to disk
    description: An object is on disk before it is acknowledged. Without that, writes are faster, but a power cut can lose those of the last 30 seconds.
    form: {group: Storage}
  apart:
    type: string
    title: Replica placement
    description: "servers: on different servers. zones: in different zones, which needs Kubernetes 1.35 and a zone for each copy. Fixed once there are volume servers."
    enum: [servers, zones]
    form: {group: Storage, level: advanced, showIf: {path: copies, above: 1}, keepIfSet: true}
  filer:
    type: object
    title: Filer
    properties:
      replicas:
        type: integer
        title: Filers
        description: "They store the object metadata: 0 without volume servers. With 3, one may be lost. 1 can become 3, but not the other way round."
        enum: [0, 1, 3]
        form: {group: Advanced, showIf: {path: volume.replicas, above: 0}, keepIfSet: true}
      resources:
        use: resources
        title: Filer resources
        properties:
          cpu: {title: Filer CPU, form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
          memory: {title: Filer memory, description: "Request and limit. At least 192Mi.", form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
          cpuLimit: {title: Filer CPU limit, form: {showIf: {path: volume.replicas, above: 0}}}
  etcd:
    type: object
    title: etcd
    description: It runs beside each of three filers and replicates their metadata.
    properties:
      resources:
        use: resources
        title: etcd resources
        properties:
          cpu: {title: etcd CPU, form: {level: advanced, showIf: {path: filer.replicas, above: 1}}}
          memory: {title: etcd memory, description: "Request and limit of each. It holds the names of all objects. At least 128Mi.", form: {level: advanced, showIf: {path: filer.replicas, above: 1}}}
          cpuLimit: {title: etcd CPU limit, form: {showIf: {path: filer.replicas, above: 1}}}
      image: {use: otherImage}
  master:
    type: object
    title: Masters
    properties:
      replicas:
        type: integer
        title: Masters
        description: "They track where objects are stored: 3 with volume servers, 0 without. One may be lost."
        enum: [0, 1, 3]
        form: {group: Advanced, showIf: {path: volume.replicas, above: 0}, keepIfSet: true}
      resources:
        use: resources
        title: Master resources
        properties:
          cpu: {title: Master CPU, form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
          memory: {title: Master memory, description: "Request and limit of each. At least 96Mi.", form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
          cpuLimit: {title: Master CPU limit, form: {showIf: {path: volume.replicas, above: 0}}}
      persistence:
        use: persistence
        title: Master storage
        properties:
          size: {title: Master volume size, form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
          storageClass: {title: Master storage class, form: {level: advanced, showIf: {path: volume.replicas, above: 0}}}
  resources:
    use: resources
    properties:
      cpu: {description: "CPU request of each S3 server, in cores."}
      memory: {description: "Request and limit of each S3 server. At least 192Mi."}
  persistence:
    use: persistence
    properties:
      size: {description: "Without volume servers: for all data. With them: for the filer metadata, about 2 GiB per million objects. It can be expanded if the storage class allows it."}
  auth:
    type: object
    title: Internal credentials
    properties:
      adminSecretKey:
        use: password
        title: Admin secret key
        description: Used to create buckets. Generated if empty.
        pattern: ^$|^[A-Za-z0-9+/-]{16,64}$
        words: a key of 16 to 64 letters, digits, +, / and -
        form: {level: advanced}
      internalKey:
        use: password
        title: Inter-server key
        description: Generated if empty.
        pattern: ^$|^[A-Za-z0-9+/-]{16,64}$
        words: a key of 16 to 64 letters, digits, +, / and -
        form: {level: advanced}
      seed: {use: seed}
      loginPasswords: {use: loginPasswords}
  logins: {use: logins}
  tls: {use: tlsWithSidecar}
  service:
    use: service
  ingress:
    use: ingress
    properties:
      path: {const: /, form: null}
  image:
    use: image
  tools:
    type: object
    title: Tools
    description: The image with curl that creates the buckets.
    properties:
      image: {use: otherImage}
  terminationGracePeriodSeconds:
    use: terminationGracePeriodSeconds
    description: Seconds a server gets to shut down gracefully. It needs 10 to 30.
    minimum: 60
