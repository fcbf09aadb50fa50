# Apache Cassandra: every value, with its default. The defaults are those of the small plan.

serverVersion: "5.0.9"         # servers restart one by one; a later series reads the data of an earlier one, not the other way round
replicas: 1                    # servers; from three on, every row has three copies
racks: 1                       # 1: all servers in one rack. 3: each zone is a rack, in three zones (Kubernetes 1.35 and later)

datacenter: dc1                # what clients name as their local datacenter
clusterName: ""                # empty: namespace and name of the release

auth:
  username: app                # may do everything in its keyspace
  password: ""                 # empty: generated, and kept when the release is uninstalled
  adminPassword: ""            # of the superuser "admin"; empty: generated and kept
  seed: ""                     # without a look at the cluster: secrets that are not given are made from it, the same each time

keyspace: app                  # made at the first install, with three copies or as many as there are servers

settings:
  heap: ""                     # empty: half of the memory
  jvmOptions: []               # more options of the Java process, such as -Dcassandra.ring_delay_ms=30000
  commitLog: group             # group: on disk before a write is acknowledged. periodic: within ten seconds, and faster.
  extra: {}                    # more settings of cassandra.yaml, name: value

scaleIn:
  confirmed: false             # true for the upgrade that takes away servers which have left the ring

resources:
  cpu: 500m
  cpuLimit: ""
  memory: 2Gi

persistence:
  size: 10Gi
  storageClass: ""

metrics:
  enabled: false               # a JMX exporter beside each server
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
  repository: library/cassandra
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 120
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false           # true: the platform gives user ids
