title: Apache Cassandra
properties:
  serverVersion:
    use: version
    description: Servers restart one by one. A later series reads the data of an earlier one, not the other way round.
    pattern: ^5\.0\.([89]|[1-9][0-9])$
    words: a version that this chart knows, such as 5.0.9
    examples: [5.0.9, 5.0.8]
  replicas:
    type: integer
    title: Servers
    description: 1 for development, 3 to survive the loss of one. Servers come and go one by one; below three copies none goes.
    minimum: 1
    maximum: 30
    form: {group: Basics}
  racks:
    type: integer
    title: Racks
    description: "1: all servers in one rack. 3: each zone is a rack and has one copy of every row; for clusters with three zones, from Kubernetes 1.35 on."
    enum: [1, 3]
    form: {group: Basics, level: advanced, immutable: true}
  datacenter:
    type: string
    title: Datacenter
    description: The name that clients give as their local datacenter.
    pattern: ^[A-Za-z][A-Za-z0-9_-]{0,47}$
    words: a name of at most 48 letters, digits, underscores and hyphens, with a letter first
    form: {group: Advanced, immutable: true}
  clusterName:
    type: string
    title: Name of the ring
    description: "Empty: namespace and name of the service."
    pattern: ^$|^[A-Za-z0-9][A-Za-z0-9 ._/-]{0,62}$
    words: a name of at most 63 letters, digits, spaces and the signs . _ / and -, with a letter or digit first
    form: {group: Advanced, immutable: true}
  auth:
    type: object
    title: Access
    properties:
      username:
        use: username
        description: May do everything in its keyspace. Not cassandra and not admin, which Cassandra and the chart have for themselves.
      password: {use: password}
      adminPassword:
        use: password
        title: Password of the superuser
        description: Of the role admin. Made by the chart when it is empty, and kept. It stays as it is once there are data. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
        form: {level: advanced, immutable: true, generate: chart}
      seed: {use: seed}
  keyspace:
    type: string
    title: Keyspace
    description: Made at the first install, with three copies of every row or as many as there are servers.
    pattern: ^[a-z][a-z0-9_]{0,47}$
    words: a name of at most 48 small letters, digits and underscores, with a letter first
    form: {group: Basics, immutable: true}
  settings:
    type: object
    title: Settings
    properties:
      heap:
        type: string
        title: Heap
        description: "Of the Java process, such as 2G. Empty: half of the memory."
        pattern: ^$|^[1-9][0-9]{0,5}[mgMG]$
        words: an amount with the unit m or g, such as 2g
        form: {group: Advanced}
      jvmOptions:
        type: array
        title: Options of the Java process
        description: Such as -Dcassandra.ring_delay_ms=30000. Not the heap, which has a value of its own.
        items:
          type: string
          pattern: ^-[XD][A-Za-z0-9_.,:/+=-]+$
          words: one option of Java that begins with -X or -D, such as -Dcassandra.ring_delay_ms=30000
        form: {group: Advanced, widget: list}
      commitLog:
        type: string
        title: Write to disk
        description: "group: before a write is acknowledged, many at once. periodic: within ten seconds, which is faster; a power cut of all copies loses what came last."
        enum: [group, periodic]
        form: {group: Storage}
      extra:
        use: settings
        description: "Settings of cassandra.yaml, one a line as name: value."
        propertyNames: {pattern: "^[a-z][a-z0-9_]*$", words: "the name of a setting, such as read_request_timeout"}
  scaleIn: {use: scaleIn}
  resources:
    use: resources
    properties:
      memory: {description: "Kept free for each server, and the limit. At least 640Mi; half of it is heap."}
  persistence: {use: persistence}
  metrics:
    use: metrics
    properties:
      resources: {use: resources, title: Size of the exporter, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
      image: {use: otherImage, title: Image of the exporter}
  networkPolicy: {use: networkPolicy}
  image: {use: image}
  nodeSelector: {use: nodeSelector}
  tolerations: {use: tolerations}
  terminationGracePeriodSeconds: {use: terminationGracePeriodSeconds}
  clusterDomain: {use: clusterDomain}
  fullnameOverride: {use: fullnameOverride}
  global: {use: global}
