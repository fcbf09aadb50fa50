# Valkey: every value, with its default. The defaults are those of the small plan.

serverVersion: "9.1.4"         # servers restart one at a time; a later series reads the data of an earlier one, not the other way round
replicas: 1                    # servers; from three on, one is the primary, the others are replicas, and sentinels handle failover

cluster:                       # keys are sharded: three shards or more, each a primary with replicas
  enabled: false
  copies: 1                    # replicas of each primary; replicas, above, counts all servers: 6 are three primaries with one replica each

auth:
  username: default            # with another name, the user "default" is disabled
  password: ""                 # empty: generated, and kept when the release is uninstalled
  internalPassword: ""         # the servers' internal passwords are derived from it; empty: generated and kept
  loginPasswords: ""           # written by the portal
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

users: []                      # additional users: {name, keys, channels, commands, passwordSecret}
logins: {}                     # written by the portal

tls:
  enabled: false               # TLS on port 6380, beside the plain port; the portal turns it on for new services
  required: false              # true: a NodePort or LoadBalancer is the Service NAME-public, with the TLS port alone
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

settings:
  maxMemory: ""                # empty: three quarters of the memory
  evictionPolicy: noeviction
  fsync: everysec              # when the append-only file is synced to disk: always, everysec, or when the OS decides (no)
  databases: 16                # in a cluster there is one
  replicasToWrite: 1           # with three or more servers: a primary with fewer replicas rejects writes; in a cluster at most copies minus one
  downAfter: 5000              # milliseconds without an answer until a server counts as down
  extra: {}                    # additional settings of valkey.conf, name: value

scaleIn:
  confirmed: false             # true for the upgrade that removes servers after their handover

resources:
  cpu: 50m
  cpuLimit: ""
  memory: 128Mi

sentinel:                      # a sidecar, with three or more servers; in a cluster, it keeps the servers known to each other
  resources: {cpu: 50m, cpuLimit: "", memory: 32Mi}

proxy:                         # routes clients to the primary; for three or more servers without cluster mode
  replicas: 2
  resources: {cpu: 50m, cpuLimit: "", memory: 64Mi}
  image:
    registry: docker.io
    repository: library/haproxy
    tag: "3.0.31"
    digest: ""

persistence:
  size: 1Gi
  storageClass: ""

service:
  type: ClusterIP
  nodePort: 0
  annotations: {}
  allowedAddresses: []         # ranges that a LoadBalancer admits; empty: all

metrics:
  enabled: false               # an exporter sidecar in each server pod
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 10m, cpuLimit: "", memory: 32Mi}
  image:
    registry: docker.io
    repository: oliver006/redis_exporter
    tag: v1.97.0
    digest: ""

image:
  registry: docker.io
  repository: valkey/valkey
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

terminationGracePeriodSeconds: 60

# The kit's defaults follow. They are generated: to change a block, move it above this line.
clientProbe:                   # repeats the probe as a client in the first pod; a failure restarts nothing
  enabled: true
  resources: {cpu: 5m, cpuLimit: "", memory: 64Mi}
networkPolicy: {enabled: true, clients: cluster, namespaces: []}   # namespaces: also allowed, for clients: namespace
nodeSelector: {}
tolerations: []
clusterDomain: cluster.local
fullnameOverride: ""
global: {imageRegistry: "", imagePullSecrets: [], openshift: false}   # openshift: the platform assigns user IDs
