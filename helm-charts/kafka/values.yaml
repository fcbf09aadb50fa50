# Apache Kafka: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.3.2"         # a later series reads the data of an earlier one, not the other way round

replicas: 1                    # brokers: 1, or 3 and more
controllers: 0                 # 0: the first three brokers are controllers too. 3 or 5: that many dedicated controllers.
controller:                    # size of each dedicated controller
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 512Mi
  persistence:
    size: 2Gi
    storageClass: ""
reassignment:
  bytesPerSecond: 52428800     # how fast each broker copies partitions for scaling and rebalancing
scaleIn:
  confirmed: false             # true: the records of the brokers being removed have been moved off

auth:
  mechanism: PLAIN             # of the user below: PLAIN or SCRAM-SHA-512; the others have SCRAM-SHA-512
  username: app                # has all permissions
  password: ""                 # empty: generated, and kept when the release is uninstalled
  internalPassword: ""         # between the brokers; empty: generated and kept
  loginPasswords: ""           # written by the portal when it rotates a password
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render
users: []                      # additional users: - {name: shop, access: write, topics: [orders], groups: [shop], producerByteRate: 1048576}
tls:
  enabled: false               # TLS at the port 9097; the portal turns it on for new services
  required: false              # of clients outside the cluster
  requiredInside: false        # at the port 9092 too, which the bindings name
  secret: ""                   # your own tls.crt and tls.key (PEM, PKCS#8); TLS is then required of all clients
  hosts: []                    # more names and IP addresses for the generated certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

clusterId: ""                  # empty: generated at the first install, and kept with the data

topics:
  declared: []                 # created if missing: - {name: orders, partitions: 6, settings: {retention.ms: 86400000}}
  autoCreate: false
  partitions: 3                # default for topics that do not set it
  retentionHours: 168
  maxMessageBytes: 1048588

settings:
  sync: auto                   # records are on disk before they are acknowledged: always, never, or auto, which is with one broker
  heap: ""                     # empty: derived from the memory
  jvmOptions: []               # additional JVM options, such as -XX:MaxGCPauseMillis=50
  extra: {}                    # additional settings of server.properties, name: value

resources:
  cpu: 250m
  cpuLimit: ""
  memory: 768Mi

persistence:
  size: 5Gi
  storageClass: ""

backup:                        # what the portal's backups have besides topics, users and ACLs
  records: true                # records and consumer offsets
  topics: ["*"]                # of these topics; * stands for any text
  index: https://pypi.org/simple   # the jobs fetch Kafka's Python client from here, checked by digests
  image: ""                    # an image with Python and that client; the jobs then need no index

external:                      # for clients outside the cluster: one node port for each broker
  enabled: false
  firstNodePort: 31090         # broker 0 has this port, broker 1 the next …
  host: ""                     # empty: each node's own address

service:                       # for clients outside the cluster, with TLS; the portal's Make public sets it
  type: ClusterIP              # LoadBalancer: one for each broker
  allowedAddresses: []
  annotations: {}
  loadBalancers: 0             # at least this many, so that brokers have their addresses before they are added
  addresses: []                # which the brokers advertise: - {service: NAMESPACE/NAME-public-0, host: 203.0.113.7}

standby:                       # a copy on another cluster that MirrorMaker 2 keeps up to date
  allowed: false               # true: the application's user has ACLs for everything in place of being a super user, so it can be fenced
  follow: false                # true: this is such a copy; the portal sets it, and source
  source: {host: "", port: 31090}
  resources: {cpu: 100m, cpuLimit: "", memory: 640Mi}
  compare:                     # the sidecar that compares it with its source
    resources: {cpu: 20m, cpuLimit: "", memory: 192Mi}
    image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

metrics:
  enabled: false               # a JMX exporter sidecar for each broker
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 20m, cpuLimit: "", memory: 128Mi}
  download:                    # of the exporter's jar, at each start of a pod
    repository: https://repo1.maven.org/maven2
    image: {registry: docker.io, repository: curlimages/curl, tag: 8.23.0, digest: ""}
  image:                       # your own image of the exporter, in place of the download
    registry: docker.io
    repository: ""
    tag: "1.5.0"
    digest: ""

lagExporter:                   # with metrics.enabled, a pod that exports the lag of the consumer groups
  resources: {cpu: 50m, cpuLimit: "", memory: 256Mi}

image:
  registry: docker.io
  repository: apache/kafka
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

terminationGracePeriodSeconds: 180

clientProbe:                   # the first broker's sidecar writes to the topic __anywhere_canary; a failure restarts nothing
  enabled: true
  resources: {cpu: 5m, cpuLimit: "", memory: 160Mi}

# The kit's defaults follow. They are generated: to change a block, move it above this line.
logins: {}                     # written by the portal when it rotates a password
networkPolicy: {enabled: true, clients: cluster, namespaces: []}   # namespaces: also allowed, for clients: namespace
nodeSelector: {}
tolerations: []
clusterDomain: cluster.local
fullnameOverride: ""
global: {imageRegistry: "", imagePullSecrets: [], openshift: false}   # openshift: the platform assigns user IDs
