# Apache Spark: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.1.4"         # of master, workers and Spark Connect; all change together

auth:
  token: ""                    # of the clients of Spark Connect; empty: generated, and kept when the release is uninstalled
  secret: ""                   # between master, workers and applications; empty: generated and kept
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

workers:
  replicas: 1                  # not used with autoscaling
  cores: 2                     # tasks that a worker runs at once
  resources:
    cpu: 500m
    cpuLimit: ""
    memory: 1536Mi             # for the worker and its executor
  scratch: 4Gi                 # disk for what does not fit in memory; emptied with the pod
  autoscaling:
    enabled: false
    minimum: 1
    maximum: 4
    cpuPercent: 70

connect:
  executors:
    minimum: 1                 # kept while Spark Connect is idle
    maximum: 100
  resources:
    cpu: 250m
    cpuLimit: ""
    memory: 1Gi

master:
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 512Mi
  persistence:                 # the master's recovery state
    size: 1Gi
    storageClass: ""

history:                       # history server, also for finished applications; needs a bound object store or a claim
  enabled: false
  claim: ""                    # an existing claim for the event logs; empty: the bound object store
  days: 14                     # older logs are removed
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 768Mi

bindings:                      # names of the binding Secrets of services in the same namespace
  kafka: ""
  cassandra: ""
  objectStore: ""
  database: ""                 # a PostgreSQL, for the catalog of Iceberg tables in the object store

tables:
  maintenance: "0 2 * * *"     # when they are compacted and their old snapshots expire, in UTC; empty: never

connectors:                    # the jars that bound services need, which the official image does not have
  source: download             # download: at each start, checked by their digests. image: the image has them.
  repository: https://repo1.maven.org/maven2

settings:
  extra: {}                    # additional settings of Spark Connect and the executors, name: value

service:                       # of Spark Connect
  type: ClusterIP
  nodePort: 0
  annotations: {}

ingress:                      # for the master's web UI, which requires no password
  enabled: false
  className: ""
  host: ""
  tls: ""
  annotations: {}
  gateway: ""

metrics:
  enabled: true
  operator: false

networkPolicy:
  enabled: true
  clients: cluster
  namespaces: []               # additional allowed namespaces, for clients: namespace

image:
  registry: docker.io
  repository: apache/spark
  user: 185                    # the ID of the image's user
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
  openshift: false             # true: the platform assigns user IDs
