title: Valkey
properties:
  serverVersion:
    type: string
    title: Version
    description: Servers restart one by one. A later series reads the data of an earlier one, not the other way round.
    pattern: ^(8\.1|9\.[0-9])\.[0-9]{1,2}$
    words: a version that this chart knows, such as 9.1.2
    examples:
    - 9.1.2
    - 8.1.1
    form:
      group: Basics
      widget: list
  replicas:
    type: integer
    title: Servers
    description: "1: one server. 3, 5 or 7: a primary and replicas, of which another becomes the primary when it fails. In a cluster: all servers, so 6 are three primaries with one replica each."
    minimum: 1
    maximum: 30
    form: {group: Basics}
  cluster:
    type: object
    title: Cluster
    properties:
      enabled:
        type: boolean
        title: Cluster
        description: The keys are shared out among several primaries, for more data and writes than one server takes. Clients must speak the cluster's protocol, from inside the Kubernetes cluster.
        form: {group: Basics, immutable: true}
      copies:
        type: integer
        title: Replicas of each primary
        description: One of them becomes the primary when it fails.
        minimum: 0
        maximum: 5
        form: {group: Basics, immutable: true, showIf: {path: cluster.enabled, equals: true}}
  auth:
    type: object
    title: Access
    properties:
      username:
        type: string
        title: User
        description: May do everything. With another name than default, the user default is switched off.
        pattern: ^[a-z][a-z0-9_]{0,62}$
        words: a name of at most 63 small letters, digits and underscores, with a letter first
        form:
          group: Basics
          immutable: true
      password:
        use: password
      internalPassword:
        use: password
        title: Internal password
        description: The passwords that the servers use among themselves are made from it. Made by the chart when it is empty, and kept. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
        form: {level: advanced, immutable: true, generate: chart}
      seed: {use: seed}
  users:
    type: array
    title: More users
    description: Each has a password of its own in the Secret NAME-binding-USER, and may do what stands here alone. A change restarts nothing.
    examples: [[{name: sessions, keys: ["sessions:*"], commands: write}]]
    maxItems: 50
    items:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name:
          type: string
          title: Name
          pattern: ^[a-z][a-z0-9-]{0,30}$
          words: a name of at most 31 small letters, digits and hyphens with a letter first, not default and nothing that begins with anywhere-
          not: {anyOf: [{const: default}, {pattern: ^anywhere-}]}
        keys:
          type: array
          title: Keys
          description: Patterns such as orders:*.
          uniqueItems: true
          items: {type: string, pattern: "^[!#$%&()*+,./0-9:;<=>?@A-Z\\[\\]^_a-z{|}~-]+$", words: "a pattern without spaces, quotes and backslashes, such as orders:*"}
        channels:
          type: array
          title: Channels
          description: Patterns of the channels to publish and subscribe to.
          uniqueItems: true
          items: {type: string, pattern: "^[!#$%&()*+,./0-9:;<=>?@A-Z\\[\\]^_a-z{|}~-]+$", words: "a pattern without spaces, quotes and backslashes, such as orders:*"}
        commands:
          type: string
          title: May
          description: "read, write, admin, or rules of an ACL such as +@read +@hash -@dangerous. Left out: write."
          pattern: ^(read|write|admin|[+-]@?[a-z][a-z|-]*( [+-]@?[a-z][a-z|-]*)*)$
          words: "read, write, admin, or rules of an ACL with a space between them: +@read -@dangerous"
        passwordSecret:
          type: string
          title: Secret with the password
          description: "In the namespace, with the key password. Left out: the password is generated and kept."
          pattern: ^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
          words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
    form: {group: Security, widget: list, level: advanced}
  settings:
    type: object
    title: Settings
    properties:
      maxMemory:
        type: string
        title: Memory for data
        description: 'Such as 512mb. Empty: three quarters of the memory.'
        pattern: ^$|^[1-9][0-9]*(kb|mb|gb)$
        words: an amount with the unit kb, mb or gb, such as 512mb
        form:
          group: Advanced
      evictionPolicy:
        type: string
        title: When the memory is full
        description: noeviction refuses writes; the others remove keys.
        enum:
        - noeviction
        - allkeys-lru
        - allkeys-lfu
        - allkeys-random
        - volatile-lru
        - volatile-lfu
        - volatile-random
        - volatile-ttl
        form:
          group: Size
      fsync:
        type: string
        title: Writes reach the disk
        description: 'always: before the answer. everysec: within a second. no: when the system likes.'
        enum:
        - always
        - everysec
        - 'no'
        form:
          group: Storage
          level: advanced
      databases:
        type: integer
        title: Databases
        description: Numbered from 0.
        minimum: 1
        maximum: 256
        form:
          group: Advanced
      replicasToWrite:
        type: integer
        title: Replicas needed for a write
        description: A primary that fewer replicas follow takes no writes, so that one that is cut off takes none. For three servers and more.
        minimum: 0
        maximum: 5
        form: {group: Advanced}
      downAfter:
        type: integer
        title: Down after
        description: Without an answer for so long, a server counts as down, and the sentinels choose another primary.
        minimum: 1000
        maximum: 120000
        form: {group: Advanced, unit: milliseconds}
      extra:
        type: object
        title: More settings
        description: 'Settings of valkey.conf, one a line as name: value.'
        propertyNames:
          pattern: ^[a-z][a-z0-9-]*$
          words: the name of a setting, such as lazyfree-lazy-eviction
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
        description: Kept free for each server, and the limit. At least 64Mi.
  scaleIn:
    use: scaleIn
  sentinel:
    type: object
    title: Sentinel
    properties:
      resources: {use: resources, title: Size of each sentinel, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
  proxy:
    type: object
    title: Proxy
    properties:
      replicas:
        type: integer
        title: Proxies
        description: They lead clients to the primary. For three servers and more.
        minimum: 1
        maximum: 10
        form: {group: Size, level: advanced}
      resources: {use: resources, title: Size of each proxy, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Image of the proxy}
  persistence:
    use: persistence
  service:
    use: service
    properties:
      type:
        description: 'ClusterIP: inside the cluster. NodePort: a port of every node. LoadBalancer: an address of its own, if the cluster gives any.'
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
