# Apache Kafka: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.3.1"         # a later series reads the data of an earlier one, not the other way round

replicas: 1                    # brokers that keep records: 1 or 3, or with controllers of their own 3 and more
controllers: 0                 # 0: the brokers are controllers too. 3 or 5: so many controllers of their own.
controller:                    # size of each controller of its own
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 512Mi
  persistence:
    size: 2Gi
    storageClass: ""
scaleIn:
  confirmed: false             # true: the records of the brokers that leave have been moved off

auth:
  mechanism: PLAIN             # what applications sign in with: PLAIN or SCRAM-SHA-512
  username: app                # may do everything
  password: ""                 # empty: generated, and kept when the release is uninstalled
  internalPassword: ""         # between the brokers; empty: generated and kept
  seed: ""                     # without a look at the cluster: secrets that are not given are made from it, the same each time
users: []                      # more users: - {name: shop, topics: [orders], may: [read, write], groups: [shop]}
tls:
  enabled: false               # encrypts what clients send; the brokers talk to each other as before
  secret: ""                   # with tls.crt and tls.key (PEM, PKCS#8), as cert-manager makes it

clusterId: ""                  # empty: generated at the first install, and kept with the data

topics:
  declared: []                 # made when they are not there: - {name: orders, partitions: 6, settings: {retention.ms: 86400000}}
  autoCreate: false
  partitions: 3                # of a topic that does not say
  retentionHours: 168
  maxMessageBytes: 1048588

settings:
  heap: ""                     # empty: by the memory
  extra: {}                    # more settings of server.properties, name: value

resources:
  cpu: 250m
  cpuLimit: ""
  memory: 768Mi

persistence:
  size: 5Gi
  storageClass: ""

external:                      # for clients outside the cluster: one node port for each broker
  enabled: false
  firstNodePort: 31090         # broker 0 has this port, broker 1 the next …
  host: ""                     # empty: each node of the cluster under its own address

metrics:
  enabled: false               # a JMX exporter beside each broker
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 20m, cpuLimit: "", memory: 128Mi}
  image:
    registry: docker.io
    repository: prom/jmx-exporter
    tag: "1.5.0"
    digest: ""

networkPolicy:
  enabled: true
  clients: cluster
  namespaces: []               # with clients: namespace, others whose pods may connect too

image:
  registry: docker.io
  repository: apache/kafka
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 180
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform gives user ids
