# Fields that charts share. A chart's form.yaml takes one with `use: NAME` and may change any of its keys. What goes where:
# `form` makes a property a field of the form; `default` comes from values.yaml; `scripts/charts.py write` makes values.schema.json.

password:
  type: string
  title: Password
  description: Generated if empty. 8 to 128 letters, digits and symbols, without spaces, quotes and backslashes.
  pattern: ^$|^[!#$%&()*+,./0-9:;<=>?@A-Z\[\]^_a-z{|}~-]{8,128}$
  words: a password of eight to 128 letters, digits and symbols, without spaces, quotes and backslashes
  writeOnly: true
  form: {group: Security, widget: password, generate: password}

seed:
  type: string
  title: Seed
  description: Secrets that are not set are derived from it, so every render gives the same ones. 32 to 128 letters, digits and symbols, without spaces, quotes and backslashes.
  pattern: ^$|^[!#$%&()*+,./0-9:;<=>?@A-Z\[\]^_a-z{|}~-]{32,128}$
  words: a text of 32 to 128 letters, digits and symbols, without spaces, quotes and backslashes
  writeOnly: true
  form: {group: Security, generate: seed, hidden: true}

username:
  type: string
  title: User
  pattern: ^[a-z][a-z0-9_]{0,62}$
  words: a name of at most 63 lowercase letters, digits and underscores, starting with a letter
  form: {group: Basics, immutable: true}

version:
  type: string
  title: Version
  form: {group: Basics, widget: list}

settings:
  type: object
  title: Additional settings
  propertyNames: {pattern: "^[a-z][a-z0-9._-]*$", words: "the name of a setting in lowercase letters"}
  additionalProperties:
    type: [string, number, boolean]
    pattern: "^[^\\x00-\\x08\\x0a-\\x1f\\x7f\x85\u2028\u2029]*$"
    words: one line without control characters
  form: {group: Advanced, widget: code}

resources:
  type: object
  title: Size
  properties:
    cpu:
      type: string
      title: CPU
      description: CPU request of each pod, in cores.
      pattern: ^([1-9][0-9]{0,6}m|[0-9]{1,4}(\.[0-9]{1,3})?)$
      words: a number of cores, such as 2, 0.5 or 500m
      form: {group: Size, widget: quantity, unit: cores}
    memory:
      type: string
      title: Memory
      description: Memory request and limit of each pod.
      pattern: ^[1-9][0-9]{0,7}(\.[0-9]{1,3})?(Mi|Gi|Ti|M|G|T)$
      words: an amount with the unit Mi, Gi or Ti, such as 2Gi
      form: {group: Size, widget: quantity, unit: GiB}
    cpuLimit:
      type: string
      title: CPU limit
      description: "The maximum CPU. If empty, the pod can use whatever the node has free."
      pattern: ^$|^([1-9][0-9]{0,6}m|[0-9]{1,4}(\.[0-9]{1,3})?)$
      words: a number of cores, such as 2, 0.5 or 500m
      form: {group: Size, widget: quantity, level: advanced, unit: cores}

persistence:
  type: object
  title: Storage
  properties:
    size:
      type: string
      title: Volume size
      description: The size of each pod's volume. It can be expanded later if the storage class allows it; it cannot shrink.
      pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
      words: an amount with the unit Mi, Gi or Ti, such as 10Gi
      form: {group: Storage, widget: quantity, unit: GiB}
    storageClass:
      type: string
      title: Storage class
      description: "If empty, the cluster's default storage class is used."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
      form: {group: Storage, widget: storageClass, immutable: true}

service:
  type: object
  title: Service
  properties:
    type:
      type: string
      title: Service type
      description: "ClusterIP: inside the cluster. NodePort: a port of every node. LoadBalancer: a dedicated address."
      enum: [ClusterIP, NodePort, LoadBalancer]
      form: {group: Network}
    nodePort:
      type: integer
      title: Node port
      description: "0: the cluster chooses one."
      minimum: 0
      maximum: 65535
      form: {group: Network, level: advanced, showIf: {path: service.type, equals: NodePort}}
    annotations:
      type: object
      title: Service annotations
      additionalProperties: {type: string}

publicService:
  use: service
  properties:
    allowedAddresses:
      type: array
      title: Allowed addresses
      description: The load balancer accepts only these CIDR ranges, such as 203.0.113.0/24. If empty, it accepts all addresses.
      maxItems: 50
      items: {type: string, pattern: "^[0-9a-f.:]+/[0-9]{1,3}$", words: "a range of IP addresses, such as 203.0.113.7/32"}

tls:
  type: object
  title: Encryption
  properties:
    enabled:
      type: boolean
      title: Enable TLS
      description: Clients can encrypt their connections and verify the server. Clients without TLS keep working.
      form: {group: Security, level: advanced}
    hosts:
      type: array
      title: Other host names
      description: The certificate has these names and IP addresses, besides those inside the cluster.
      maxItems: 50
      items: {type: string, pattern: "^[a-z0-9]([a-z0-9.:-]{0,251}[a-z0-9])?$", words: "a host name or IP address, such as db.example.org"}
      form: {group: Security, widget: list, level: advanced, showIf: {path: tls.enabled, equals: true}}
    authority:
      type: string
      title: Certificate authority
      description: Signs the servers' certificates. Generated if empty.
      pattern: ^$|^[A-Za-z0-9+/=]+\.[A-Za-z0-9+/=]+$
      words: the PEM of a key and of its certificate, each in Base64, joined by a dot
      writeOnly: true
      form: {group: Security, generate: authority, hidden: true}

tlsWithSidecar:
  use: tls
  properties:
    resources: {use: resources, title: Certificate sidecar resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
    image: {use: otherImage, title: Image with OpenSSL}

logins:
  type: object
  title: Logins
  description: Written by the portal when it rotates a password or gives a binding its own login.
  additionalProperties:
    type: object
    properties:
      slot: {type: string, title: Active login, enum: [a, b]}
      other: {type: string, title: State of the other login, enum: [opening, closing]}
      rotatedAt: {type: string, title: Time of the last rotation}
      app: {type: string, title: Service that has this user}
      database: {type: string, title: Its database, pattern: "^[a-z][a-z0-9_-]{0,62}$", words: "the name of a database, such as shop"}

loginPasswords:
  type: string
  title: Passwords of the logins
  description: Written by the portal. After a rotation they replace the other passwords.
  pattern: ^$|^\{.*\}$
  words: a JSON object with passwords
  writeOnly: true
  form: {group: Security, generate: passwords, hidden: true}

ingress:
  type: object
  title: Ingress
  properties:
    enabled:
      type: boolean
      title: Ingress
      description: Exposes the service through the cluster's ingress controller.
      form: {group: Network}
    className:
      type: string
      title: Ingress class
      description: "If empty, the cluster's default ingress class is used."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
      form: {group: Network, widget: ingressClass, showIf: {path: ingress.enabled, equals: true}}
    host:
      type: string
      title: Name
      description: A host name, such as notebook.example.org. It must resolve to the ingress controller.
      pattern: ^$|^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
      words: a host name in lowercase letters, such as notebook.example.org
      maxLength: 253
      form: {group: Network, showIf: {path: ingress.enabled, equals: true}}
    path:
      type: string
      title: Path
      pattern: ^/([A-Za-z0-9._~-]+(/[A-Za-z0-9._~-]+)*/?)?$
      words: a path that begins with a slash, such as /team/notebook
      form: {group: Network, level: advanced, showIf: {path: ingress.enabled, equals: true}}
    tls:
      type: string
      title: TLS secret
      description: "A Secret with the certificate for the host name. Empty: no encryption."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
      form: {group: Network, widget: secretRef, level: advanced, showIf: {path: ingress.enabled, equals: true}}
    annotations:
      type: object
      title: Ingress annotations
      additionalProperties: {type: string}
    gateway:
      type: string
      title: Gateway
      description: "A Gateway API Gateway, as namespace/name. It routes the host name instead of an Ingress, with the certificate of its listener."
      pattern: ^$|^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: a namespace and a name with a slash between them, such as infra/web
      form: {group: Network, level: advanced, showIf: {path: ingress.enabled, equals: true}}
    gatewayTimeout:
      type: string
      title: Gateway timeout
      description: "How long the Gateway lets a request take. 0s: no limit. Empty: the Gateway's default, for one that does not support timeouts."
      pattern: ^$|^([0-9]{1,5}(h|m|s|ms)){1,4}$
      words: a duration such as 90s or 1h

networkPolicy:
  type: object
  title: Network policy
  properties:
    enabled:
      type: boolean
      title: Network policy
      description: Only the clients selected below may connect, on clusters that enforce network policies.
      form: {group: Network, level: advanced}
    clients:
      type: string
      title: Allowed clients
      description: "namespace: pods of the same namespace and of those listed below. cluster: every pod of the cluster. anywhere: everybody. Choose anywhere for clients that come from outside the cluster."
      enum: [namespace, cluster, anywhere]
      form: {group: Network, level: advanced, showIf: {path: networkPolicy.enabled, equals: true}}
    namespaces:
      type: array
      title: Additional namespaces
      description: Their pods may connect too.
      uniqueItems: true
      items: {type: string, pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", words: "the name of a namespace: lowercase letters, digits and hyphens, such as my-shop"}
      form: {group: Network, level: advanced, widget: list, showIf: {path: networkPolicy.clients, equals: namespace}}

metrics:
  type: object
  title: Metrics
  properties:
    enabled:
      type: boolean
      title: Metrics
      description: Prometheus metrics on the port "metrics" of each pod.
      form: {group: Monitoring}
    operator:
      type: boolean
      title: Prometheus Operator resources
      description: A PodMonitor and the alert rules, on clusters that have these CRDs.
      form: {group: Monitoring, level: advanced, showIf: {path: metrics.enabled, equals: true}}

autoscaling:
  type: object
  title: Autoscaling
  properties:
    enabled:
      type: boolean
      title: Autoscaling
      description: The plan or the values scale it by CPU. Turn this off to scale it by hand or by a policy. It needs a metrics server in the cluster.
      form: {group: Size, showIf: {path: autoscaling.enabled, equals: true}}
    minimum:
      type: integer
      title: Minimum replicas
      description: The number kept when idle.
      minimum: 1
      maximum: 100
      form: {group: Size, showIf: {path: autoscaling.enabled, equals: true}}
    maximum:
      type: integer
      title: Maximum replicas
      description: The upper limit under any load.
      minimum: 1
      maximum: 100
      form: {group: Size, showIf: {path: autoscaling.enabled, equals: true}}
    cpuPercent:
      type: integer
      title: Target CPU utilization
      description: As a percentage of the CPU request.
      minimum: 10
      maximum: 95
      form: {group: Size, level: advanced, unit: "%", showIf: {path: autoscaling.enabled, equals: true}}

runSchedule:
  type: object
  title: Schedule
  properties:
    cron:
      type: string
      title: Schedule
      description: "Minute, hour, day, month, day of the week: 0 3 * * * is every night at 03:00. Empty: none."
      pattern: ^$|^[0-9*/,-]+( +[0-9A-Za-z*/,-]+){4}$
      words: "five cron fields: minute, hour, day, month and day of the week"
      maxLength: 100
      form: {group: Basics}
    timeZone:
      type: string
      title: Time zone
      description: The time zone of the schedule.
      pattern: ^[A-Za-z][A-Za-z0-9_+/-]{0,63}$
      words: the name of a time zone, such as Europe/Berlin
      form: {group: Basics, showIf: {path: schedule.cron, not: ""}}

runOnChange:
  type: string
  title: Run after install and changes
  description: "auto: unless there is a schedule. never: only on schedule and on request."
  enum: [auto, always, never]
  form: {group: Basics, level: advanced}

scaleIn:
  type: object
  title: Scale-in
  properties:
    confirmed:
      type: boolean
      title: Data has been moved off the pods being removed
      description: Set by the portal after it has moved the data. For the manual steps, see the README.

binding:
  type: string
  title: Bound service
  description: The binding Secret of a service.
  pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
  words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"
  form: {group: Basics, widget: bindingRef}

env:
  type: object
  title: Variables
  description: "Environment variables. Everybody who sees the service can read them. ${PGPASSWORD} stands for that variable of a binding."
  maxProperties: 200
  propertyNames: {pattern: "^[A-Za-z_][A-Za-z0-9_]{0,127}$", words: "a name of letters, digits and underscores that starts with no digit, such as LOG_LEVEL"}
  additionalProperties: {type: [string, number, boolean], pattern: "^[^\\x00]*$", words: a text without NUL characters}
  form: {group: Basics, widget: variables}

secrets:
  use: env
  title: Secrets
  description: Stored encrypted, never shown again, and masked in logs. Put settings that are not secret into Variables.
  additionalProperties: {writeOnly: true}

appBindings:
  type: object
  title: Bound services
  optional: [nats]
  propertyNames: {pattern: "^[a-z][A-Za-z]{0,23}$", words: "a name of at most 24 letters, such as reports"}
  additionalProperties: {use: binding, form: null}
  properties:
    database: {use: binding, title: PostgreSQL, description: Sets DATABASE_URL and the PG variables of libpq., form: {accepts: postgresql}}
    mysql: {use: binding, title: MariaDB, description: "Sets the MYSQL variables, and DATABASE_URL unless a PostgreSQL is bound.", form: {accepts: mysql, level: advanced}}
    cache: {use: binding, title: Valkey, description: Sets REDIS_URL., form: {accepts: redis}}
    objectStore: {use: binding, title: Object store, description: "Sets AWS_ENDPOINT_URL, the AWS keys and S3_BUCKET.", form: {accepts: s3}}
    kafka: {use: binding, title: Kafka, description: "Sets KAFKA_BOOTSTRAP_SERVERS, KAFKA_SASL_MECHANISM, KAFKA_USERNAME and KAFKA_PASSWORD.", form: {accepts: kafka, level: advanced}}
    rabbitmq: {use: binding, title: RabbitMQ, description: Sets AMQP_URL and RABBITMQ_URL., form: {accepts: rabbitmq, level: advanced}}
    nats: {use: binding, title: NATS, description: Sets NATS_URL., form: {accepts: nats, level: advanced}}
    cassandra: {use: binding, title: Cassandra, description: "Sets CASSANDRA_HOST, CASSANDRA_USERNAME and CASSANDRA_PASSWORD.", form: {accepts: cassandra, level: advanced}}
    spark: {use: binding, title: Spark, description: Sets SPARK_REMOTE., form: {accepts: spark, level: advanced}}
    tableStore: {use: binding, title: Table store, description: Sets AWS_ENDPOINT_URL_DYNAMODB and the AWS keys., form: {accepts: dynamodb, level: advanced}}
    mlflow: {use: binding, title: MLflow, description: Sets MLFLOW_TRACKING_URI and its login., form: {accepts: mlflow, level: advanced}}
    model: {use: binding, title: Model server, description: Sets MODEL_URL and MODEL_NAME., form: {accepts: model, level: advanced}}
    llm: {use: binding, title: Language model, description: "Sets OPENAI_BASE_URL, OPENAI_API_KEY and OPENAI_MODEL.", form: {accepts: openai, level: advanced}}
    app: {use: binding, title: Web app, description: Sets BACKEND_URL., form: {accepts: http, level: advanced}}

image:
  type: object
  title: Image
  properties:
    registry:
      type: string
      title: Registry
      description: Where the image is pulled from.
      pattern: ^[a-z0-9][a-z0-9./:_-]*$
      words: "the address of a registry without https://, such as registry.example.org:5000/mirror"
      form: {group: Advanced}
    repository:
      type: string
      title: Image
      description: Its path in the registry, without the tag.
      pattern: ^[a-z0-9][a-z0-9./_-]*$
      words: the path of an image without registry and tag, such as team/image
      form: {group: Advanced}
    tag:
      type: string
      title: Tag
      description: "Empty: the server version."
      pattern: ^$|^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$
      words: "a tag such as 1.2.3: at most 128 letters, digits, dots, underscores and hyphens"
      form: {group: Advanced}
    digest:
      type: string
      title: Digest
      description: "Pins the image: sha256: and 64 hexadecimal digits."
      pattern: ^$|^sha256:[0-9a-f]{64}$
      words: "a digest: sha256: and 64 hexadecimal digits"
      form: {group: Advanced}
    pullPolicy:
      type: string
      title: Image pull policy
      enum: [IfNotPresent, Always, Never]

source:
  type: object
  title: Source
  properties:
    git:
      type: object
      title: Git
      properties:
        url:
          type: string
          title: Git repository
          description: The portal builds the image from it.
          pattern: ^$|^(https?://[A-Za-z0-9.:_-]+/|ssh://\w[\w.-]*@\w[\w.-]*(:[0-9]{1,5})?/|\w[\w.-]*@\w[\w.-]*:)[A-Za-z0-9._~%/+-]+$
          words: an address without a password, such as https://github.com/team/app.git or git@github.com:team/app.git
          maxLength: 500
          form: {group: Basics}
        ref:
          type: string
          title: Branch
          description: "A branch, a tag or a commit. Empty: the default branch."
          pattern: ^$|^[A-Za-z0-9_][A-Za-z0-9._/+@#-]{0,199}$
          words: the name of a branch or tag, or a commit
          form: {group: Basics}
        username:
          type: string
          title: Git user
          description: Needed only if the access token requires a user name.
          pattern: ^$|^[!-9;-~]{1,200}$
          words: a name without spaces and colons
          form: {group: Security, level: advanced}
        token:
          type: string
          title: Git access token
          description: For a private repository. Read access is enough.
          pattern: ^$|^[!-~]{1,1000}$
          words: a token without spaces
          writeOnly: true
          form: {group: Security, widget: password}
        sshKey:
          type: string
          title: Deploy key
          description: For an SSH address. A private key without a passphrase. Read access is enough.
          pattern: ^$|^\s*-----BEGIN [A-Z ]*PRIVATE KEY-----[\sA-Za-z0-9+/=-]+$
          words: a private key, which begins with -----BEGIN, not the content of its .pub file
          maxLength: 20000
          writeOnly: true
          form: {group: Security, widget: password, level: advanced}
        hostKey:
          type: string
          title: SSH host key
          description: For an SSH address on a host other than GitHub, GitLab and Bitbucket. The first build shows it.
          pattern: ^$|^[a-z0-9-]{1,40} [A-Za-z0-9+/=]{1,1000}$
          words: the type of a public key and its text, without a host or a comment
          form: {group: Security, level: advanced}
        secret:
          use: binding
          title: Git Secret
          description: A Secret with username and password, instead of the token.
          form: {group: Security, widget: secretRef, level: advanced}
    upload:
      type: string
      title: Uploaded folder
      pattern: ^$|^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$
      words: the id of an upload
    files:
      type: object
      title: Source files
      additionalProperties: {type: string}
    folder:
      type: string
      title: Folder
      description: "The part of the source to build. Empty: all of it."
      pattern: ^$|^\.?[A-Za-z0-9_][A-Za-z0-9._ -]*(/\.?[A-Za-z0-9_][A-Za-z0-9._ -]*)*/?$
      words: a path inside the source, such as apps/web
      form: {group: Basics, level: advanced}
    builder:
      type: string
      title: Builder
      description: "auto: chosen by the files of the source."
      enum: [auto, dockerfile, python, node, go, java, ruby, static]
      form: {group: Basics, level: advanced}
    version:
      type: string
      title: Language version
      description: "Such as 3.12 of Python or 21 of Java. Empty: the one that the source asks for."
      pattern: ^$|^[0-9]{1,2}(\.[0-9]{1,2}){0,2}$
      words: a version such as 3.12 or 22
      form: {group: Basics, level: advanced}
    installCommand:
      type: string
      title: Install command
      description: "Installs the dependencies. If empty, the default of the source's package manager is used."
      maxLength: 10000
      form: {group: Basics, level: advanced}
    buildCommand:
      type: string
      title: Build command
      description: "Runs after the install command. If empty, the source's own build command is used, if it has one."
      maxLength: 10000
      form: {group: Basics, level: advanced}
    usePlan:
      type: boolean
      title: Use the build plan
      description: An app that release 0.3.0 or an earlier one has built keeps the rules of that release until this is set.
      form: {group: Advanced}
    buildSecrets:
      type: array
      title: Build secrets
      description: The secrets and the variables of bindings that the build may read. It gets no others.
      maxItems: 50
      items: {type: string, pattern: "^[A-Za-z_][A-Za-z0-9_]{0,99}$", words: "the name of a variable, such as DATABASE_URL"}
      form: {group: Security, level: advanced, widget: list}
    dockerfile:
      type: string
      title: Dockerfile
      description: Its path in the folder.
      pattern: ^\.?[A-Za-z0-9_][A-Za-z0-9._-]*(/\.?[A-Za-z0-9_][A-Za-z0-9._-]*)*$
      words: a path inside the folder, such as docker/Dockerfile
      form: {group: Basics, level: advanced}

built:
  type: object
  title: Built image
  description: Written by the portal after a build.
  properties:
    id: {type: string, title: Build}
    key: {type: string, title: Digest of the source settings}
    image: {type: string, title: Image, pattern: "^[a-z0-9][a-z0-9./:_-]*@sha256:[0-9a-f]{64}$", words: an image with its digest}
    pullSecret: {type: string, title: Pull secret}
    commit: {type: string, title: Commit}
    builder: {type: string, title: Builder}
    processes: {type: object, title: Commands that the source names, additionalProperties: {type: string}}
    user: {type: integer, title: User of the image, minimum: 1}
    port: {type: integer, title: Port of the image, minimum: 1, maximum: 65535}

otherImage:
  type: object
  title: Image
  properties:
    registry: {type: string, title: Registry, pattern: "^[a-z0-9][a-z0-9./:_-]*$", words: "the address of a registry without https://, such as registry.example.org:5000/mirror"}
    repository: {type: string, title: Image, pattern: "^[a-z0-9][a-z0-9./_-]*$", words: "the path of an image without registry and tag, such as team/image"}
    tag: {type: string, title: Tag, pattern: "^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$", words: "a tag such as 1.2.3: at most 128 letters, digits, dots, underscores and hyphens"}
    digest: {type: string, title: Digest, pattern: "^$|^sha256:[0-9a-f]{64}$", words: "a digest: sha256: and 64 hexadecimal digits"}

jmxMetrics:
  use: metrics
  properties:
    resources: {use: resources, title: Exporter resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
    download:
      type: object
      title: Exporter download
      properties:
        repository:
          type: string
          title: Maven repository
          description: The pods download the metrics exporter from here.
          pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
          words: "an address without a password, such as https://repo1.maven.org/maven2"
          form: {group: Monitoring, level: advanced, showIf: {path: metrics.enabled, equals: true}}
        image: {use: otherImage, title: curl image}
    image:
      use: otherImage
      title: Exporter image
      properties:
        repository: {pattern: "^$|^[a-z0-9][a-z0-9./_-]*$"}

nodeSelector:
  type: object
  title: Node labels
  description: Pods are scheduled only on nodes with these labels.
  propertyNames: {pattern: "^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$", words: "the name of a label, such as node.kubernetes.io/instance-type"}
  additionalProperties: {type: string, pattern: "^$|^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$", words: "the value of a label: at most 63 letters, digits, dots, underscores and hyphens"}

tolerations:
  type: array
  title: Tolerations
  items:
    type: object
    properties:
      key: {type: string}
      operator: {enum: [Equal, Exists]}
      value: {type: string}
      effect: {enum: [NoSchedule, PreferNoSchedule, NoExecute]}
      tolerationSeconds: {type: integer}

terminationGracePeriodSeconds:
  type: integer
  title: Termination grace period
  description: Seconds a pod gets to shut down gracefully.
  minimum: 10
  maximum: 3600
  form: {group: Advanced, unit: seconds}

clusterDomain:
  type: string
  title: Cluster domain
  description: The DNS suffix of the cluster's Service names.
  pattern: ^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$
  words: a domain, such as cluster.local
  form: {group: Advanced, immutable: true}

fullnameOverride:
  type: string
  title: Name
  description: "The base name of all resources of the release. Empty: the release name."
  pattern: ^$|^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$
  words: a name of at most 52 lowercase letters, digits and hyphens, starting with a letter

global:
  type: object
  title: Global values
  additionalProperties: true
  properties:
    imageRegistry:
      type: string
      title: Registry for all images
      description: Overrides the registry of every image.
      pattern: ^$|^[a-z0-9][a-z0-9./:_-]*$
      words: "the address of a registry without https://, such as registry.example.org:5000/mirror"
    imagePullSecrets:
      type: array
      title: Pull secrets
      description: Names of Secrets with registry credentials.
      items: {type: string, pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$", words: "a Kubernetes object name: lowercase letters, digits, hyphens and dots, such as my-object"}
    openshift:
      type: boolean
      title: Platform-assigned user IDs
      description: As on OpenShift. The pods request no specific user or group ID.
    seLinux:
      type: boolean
      title: Common SELinux level
      description: Where SELinux is enforced. The pods of the namespace get one level, so that a backup can share their volumes.

sidecar:
  type: object
  title: Sidecar
  properties:
    resources: {use: resources, title: Sidecar resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
    image: {use: otherImage}

# A chart gets those of these fields that its values have, after the fields of its form.yaml.
usual:
  serverVersion: {use: version, description: Servers restart one at a time. A version cannot go back to an earlier series.}
  replicas: {type: integer, title: Servers, description: The number of servers., minimum: 1, maximum: 9, form: {group: Basics}}
  auth:
    type: object
    title: Access
    properties:
      username: {use: username, description: The main user., not: {pattern: "_b$"}, words: "a name of at most 63 lowercase letters, digits and underscores that starts with a letter and does not end in _b"}
      password: {use: password}
      loginPasswords: {use: loginPasswords}
      seed: {use: seed}
  users:
    type: array
    title: Additional users
    description: Each has its own password in the Secret NAME-binding-USER. One that is removed from the list is deleted.
    maxItems: 100
    items:
      type: object
      required: [name]
      properties:
        name: {type: string, title: Name, pattern: "^[a-z][a-z0-9_-]{0,38}[a-z0-9]$", not: {pattern: "_b$"}, words: "2 to 40 lowercase letters, digits, hyphens and underscores that begin with a letter and do not end in _b"}
        access: {type: string, title: Access, description: "If omitted: write.", enum: [read, write, owner]}
  logins: {use: logins}
  tls: {use: tlsWithSidecar}
  tools: {use: sidecar, title: Tools}
  clientProbe:
    type: object
    title: Repeated probe
    properties:
      enabled:
        type: boolean
        title: Repeat the probe
        description: A sidecar checks about twice a minute that clients can write, so that the health status stays current between operations.
        form: {group: Monitoring, level: advanced}
      resources: {use: resources, title: Probe resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
  scaleIn: {use: scaleIn}
  resources: {use: resources}
  persistence: {use: persistence}
  service: {use: service}
  metrics: {use: metrics}
  networkPolicy: {use: networkPolicy}
  image: {use: image}
  nodeSelector: {use: nodeSelector}
  tolerations: {use: tolerations}
  terminationGracePeriodSeconds: {use: terminationGracePeriodSeconds}
  clusterDomain: {use: clusterDomain}
  fullnameOverride: {use: fullnameOverride}
  global: {use: global}

exporterMetrics:
  use: metrics
  properties:
    resources: {use: resources, title: Exporter resources, properties: {cpu: {form: null}, memory: {form: null}, cpuLimit: {form: null}}}
    image: {use: otherImage, title: Exporter image}

sparkMain:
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

sparkArguments:
  type: array
  title: Arguments
  description: One per line. Visible to anyone who can read pods.
  maxItems: 100
  items: {type: string, pattern: "^[^\\x00-\\x08\\x0a-\\x1f\\x7f]*$", words: "one line without control characters"}
  form: {group: Basics, widget: list}

sparkDriver:
  type: object
  title: Driver
  properties:
    resources:
      use: resources
      title: Driver resources
      properties:
        cpu: {title: Driver CPU, description: "CPU request, in cores."}
        memory: {title: Driver memory, description: "Request and limit. At least 1Gi. Collected results must fit in it."}
        cpuLimit: {title: Driver CPU limit, description: "The maximum CPU. If empty, the pod can use whatever the node has free."}

sparkExecutors:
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
        cpuLimit: {title: Executor CPU limit, description: "The maximum CPU. If empty, the pod can use whatever the node has free."}
    scratch:
      type: string
      title: Scratch space
      description: Ephemeral storage for data that spills from memory.
      pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
      words: an amount with the unit Mi, Gi or Ti, such as 10Gi
      form: {group: Storage, widget: quantity, unit: GiB}

sparkBindings:
  type: object
  title: Bound services
  optional: [database]
  properties:
    kafka: {use: binding, title: Kafka, description: The binding Secret of a Kafka service., form: {accepts: kafka}}
    cassandra: {use: binding, title: Cassandra, description: The binding Secret of a Cassandra service., form: {accepts: cassandra}}
    objectStore: {use: binding, title: Object store, description: The binding Secret of an object store., form: {accepts: s3}}
    database: {use: binding, title: Table catalog, description: "The binding Secret of a PostgreSQL service. With it, tables are Iceberg tables in the object store, and persist across restarts.", form: {accepts: postgresql}}

sparkConnectors:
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
      description: The pod fetches the connectors from here.
      pattern: ^https?://[A-Za-z0-9][A-Za-z0-9.:_~/-]*$
      words: "an address without a password, such as https://repo1.maven.org/maven2"
      form: {group: Advanced, showIf: {path: connectors.source, equals: download}}

sparkSettings:
  type: object
  title: Settings
  properties:
    extra:
      use: settings
      description: "Settings of Spark, one per line as name: value."
      propertyNames: {pattern: "^spark\\.[A-Za-z][A-Za-z0-9._-]*$", words: "the name of a setting of Spark, such as spark.sql.shuffle.partitions"}

sparkNetworkPolicy:
  type: object
  title: Network policy
  properties:
    enabled:
      type: boolean
      title: Network policy
      description: Only its executors reach the driver, on clusters that enforce network policies.
      form: {group: Network, level: advanced}
