# Fields that charts share. A chart's form.yaml takes one with `use: NAME` and may change any of its keys. What goes where:
# `form` makes a property a field of the form; `default` comes from values.yaml; `scripts/charts.py write` makes values.schema.json.

password:
  type: string
  title: Password
  description: Generated when it is empty. Eight to 128 letters, digits and signs, without spaces, quotes and backslashes.
  pattern: ^$|^[!#$%&()*+,./0-9:;<=>?@A-Z\[\]^_a-z{|}~-]{8,128}$
  words: a password of eight to 128 letters, digits and signs, without spaces, quotes and backslashes
  writeOnly: true
  form: {group: Security, widget: password, generate: password}

seed:
  type: string
  title: Seed
  description: Secrets that are not given are made from it, the same at each render. 32 to 128 letters, digits and signs, without spaces, quotes and backslashes.
  pattern: ^$|^[!#$%&()*+,./0-9:;<=>?@A-Z\[\]^_a-z{|}~-]{32,128}$
  words: a text of 32 to 128 letters, digits and signs, without spaces, quotes and backslashes
  writeOnly: true
  form: {group: Security, generate: seed, hidden: true}

username:
  type: string
  title: User
  pattern: ^[a-z][a-z0-9_]{0,62}$
  words: a name of at most 63 small letters, digits and underscores, with a letter first
  form: {group: Basics, immutable: true}

version:
  type: string
  title: Version
  form: {group: Basics, widget: list}

settings:
  type: object
  title: More settings
  propertyNames: {pattern: "^[a-z][a-z0-9._-]*$", words: "the name of a setting in small letters"}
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
      description: Cores that are kept free for each pod.
      pattern: ^([1-9][0-9]{0,6}m|[0-9]{1,4}(\.[0-9]{1,3})?)$
      words: a number of cores, such as 2, 0.5 or 500m
      form: {group: Size, widget: quantity, unit: cores}
    memory:
      type: string
      title: Memory
      description: Kept free for each pod, and the limit.
      pattern: ^[1-9][0-9]{0,7}(\.[0-9]{1,3})?(Mi|Gi|Ti|M|G|T)$
      words: an amount with the unit Mi, Gi or Ti, such as 2Gi
      form: {group: Size, widget: quantity, unit: GiB}
    cpuLimit:
      type: string
      title: CPU limit
      description: "More than this is never used. Empty: whatever the node has free."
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
      description: For each pod. It can grow later, if the storage class allows it; it never shrinks.
      pattern: ^[1-9][0-9]{0,7}(Mi|Gi|Ti)$
      words: an amount with the unit Mi, Gi or Ti, such as 10Gi
      form: {group: Storage, widget: quantity, unit: GiB}
    storageClass:
      type: string
      title: Storage class
      description: "Empty: the default of the cluster."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
      form: {group: Storage, widget: storageClass, immutable: true}

service:
  type: object
  title: Service
  properties:
    type:
      type: string
      title: Reachable from
      description: "ClusterIP: inside the cluster. NodePort: a port of every node. LoadBalancer: an address of its own."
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
      title: Annotations of the Service
      additionalProperties: {type: string}

ingress:
  type: object
  title: Ingress
  properties:
    enabled:
      type: boolean
      title: Reachable by a name
      description: Through the cluster's ingress controller.
      form: {group: Network}
    className:
      type: string
      title: Ingress class
      description: "Empty: the default of the cluster."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
      form: {group: Network, widget: ingressClass, showIf: {path: ingress.enabled, equals: true}}
    host:
      type: string
      title: Name
      description: Such as notebook.example.org. It must lead to the ingress controller.
      pattern: ^$|^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?(\.[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)*$
      words: a host name in small letters, such as notebook.example.org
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
      description: "A Secret with the certificate for the name. Empty: no encryption."
      pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
      form: {group: Network, widget: secretRef, level: advanced, showIf: {path: ingress.enabled, equals: true}}
    annotations:
      type: object
      title: Annotations of the Ingress
      additionalProperties: {type: string}
    gateway:
      type: string
      title: Gateway
      description: "Of the Gateway API, as namespace/name. It leads the name here in place of an Ingress, with the certificate of its listener."
      pattern: ^$|^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
      words: a namespace and a name with a slash between them, such as infra/web
      form: {group: Network, level: advanced, showIf: {path: ingress.enabled, equals: true}}

networkPolicy:
  type: object
  title: Network policy
  properties:
    enabled:
      type: boolean
      title: Network policy
      description: Only those named below may connect, on clusters that enforce network policies.
      form: {group: Network, level: advanced}
    clients:
      type: string
      title: Who may connect
      description: "namespace: pods of the same namespace and of those listed below. cluster: every pod of the cluster. anywhere: everybody. Choose anywhere for clients that come from outside the cluster."
      enum: [namespace, cluster, anywhere]
      form: {group: Network, level: advanced, showIf: {path: networkPolicy.enabled, equals: true}}
    namespaces:
      type: array
      title: Further namespaces
      description: Their pods may connect too.
      uniqueItems: true
      items: {type: string, pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", words: "the name of a namespace: small letters, digits and hyphens, such as my-shop"}
      form: {group: Network, level: advanced, widget: list, showIf: {path: networkPolicy.clients, equals: namespace}}

metrics:
  type: object
  title: Metrics
  properties:
    enabled:
      type: boolean
      title: Metrics
      description: Numbers for Prometheus at the port "metrics" of each pod.
      form: {group: Monitoring}
    operator:
      type: boolean
      title: For the Prometheus Operator
      description: A PodMonitor and the alerts, on clusters that know these kinds.
      form: {group: Monitoring, level: advanced, showIf: {path: metrics.enabled, equals: true}}

autoscaling:
  type: object
  title: Automatic scaling
  properties:
    enabled:
      type: boolean
      title: Scale by load
      description: More copies while the CPU is in use, fewer when it is not. It wants a metrics server in the cluster.
      form: {group: Size}
    minimum:
      type: integer
      title: At least
      description: So many are kept when there is nothing to do.
      minimum: 1
      maximum: 100
      form: {group: Size, showIf: {path: autoscaling.enabled, equals: true}}
    maximum:
      type: integer
      title: At most
      description: Never more than this, however much there is to do.
      minimum: 1
      maximum: 100
      form: {group: Size, showIf: {path: autoscaling.enabled, equals: true}}
    cpuPercent:
      type: integer
      title: Use of CPU to aim at
      description: In percent of what is kept free.
      minimum: 10
      maximum: 95
      form: {group: Size, level: advanced, unit: "%", showIf: {path: autoscaling.enabled, equals: true}}

scaleIn:
  type: object
  title: Fewer pods
  properties:
    confirmed:
      type: boolean
      title: The data of the pods that leave have been moved off
      description: Set by the portal when it has done so. By hand, see the read me.

binding:
  type: string
  title: Bound service
  description: The binding Secret of a service.
  pattern: ^$|^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$
  words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"
  form: {group: Basics, widget: bindingRef}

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
      description: "Empty: the version."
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
      title: When to pull
      enum: [IfNotPresent, Always, Never]

otherImage:
  type: object
  title: Image
  properties:
    registry: {type: string, title: Registry, pattern: "^[a-z0-9][a-z0-9./:_-]*$", words: "the address of a registry without https://, such as registry.example.org:5000/mirror"}
    repository: {type: string, title: Image, pattern: "^[a-z0-9][a-z0-9./_-]*$", words: "the path of an image without registry and tag, such as team/image"}
    tag: {type: string, title: Tag, pattern: "^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$", words: "a tag such as 1.2.3: at most 128 letters, digits, dots, underscores and hyphens"}
    digest: {type: string, title: Digest, pattern: "^$|^sha256:[0-9a-f]{64}$", words: "a digest: sha256: and 64 hexadecimal digits"}

nodeSelector:
  type: object
  title: Node labels
  description: Only nodes with these labels.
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
  title: Time to stop
  description: Seconds a pod gets to stop in order.
  minimum: 10
  maximum: 3600
  form: {group: Advanced, unit: seconds}

clusterDomain:
  type: string
  title: Cluster domain
  description: The end of every Service name of the cluster.
  pattern: ^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$
  words: a domain, such as cluster.local
  form: {group: Advanced, immutable: true}

fullnameOverride:
  type: string
  title: Name
  description: "Of everything the release makes. Empty: the name of the release."
  pattern: ^$|^[a-z]([a-z0-9-]{0,50}[a-z0-9])?$
  words: a name of at most 52 small letters, digits and hyphens, with a letter first

global:
  type: object
  title: For all charts
  additionalProperties: true
  properties:
    imageRegistry:
      type: string
      title: Registry for all images
      description: Takes the place of the registry of every image.
      pattern: ^$|^[a-z0-9][a-z0-9./:_-]*$
      words: "the address of a registry without https://, such as registry.example.org:5000/mirror"
    imagePullSecrets:
      type: array
      title: Pull secrets
      description: Names of Secrets with the login of the registry.
      items: {type: string, pattern: "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$", words: "the name of an object of Kubernetes: small letters, digits, hyphens and dots, such as my-object"}
    openshift:
      type: boolean
      title: The platform gives user ids
      description: As OpenShift does. The pods ask for no user and no group of their own.
