# Apache Cassandra: every value, with its default. The defaults are those of the small plan.

serverVersion: "5.0.9"         # servers restart one at a time; a later series reads the data of an earlier one, not the other way round
replicas: 1                    # servers; from three on, every row has three replicas
racks: 1                       # 1: all servers in one rack. 3: each zone is a rack, in three zones (Kubernetes 1.35 and later)

datacenter: dc1                # the local datacenter that clients specify
clusterName: ""                # empty: namespace and name of the release

auth:
  username: app                # has all permissions on its keyspace
  password: ""                 # empty: generated, and kept when the release is uninstalled
  adminPassword: ""            # of the superuser "admin"; empty: generated and kept
  loginPasswords: ""           # written by the portal when it rotates a password
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

keyspace: app                  # created at the first install; replication factor 3, or the server count if lower
databases: []                  # additional keyspaces: {name, app}; one that is removed stays

tls:
  enabled: false               # clients may use TLS on the same port; the portal turns it on for new services
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

settings:
  heap: ""                     # empty: half of the memory
  jvmOptions: []               # additional JVM options, such as -Dcassandra.ring_delay_ms=30000
  commitLog: group             # group: on disk before a write is acknowledged. periodic: within ten seconds, and faster.
  extra: {}                    # additional settings of cassandra.yaml, name: value

scaleIn:
  confirmed: false             # true for the upgrade that removes decommissioned servers

resources:
  cpu: 500m
  cpuLimit: ""
  memory: 2Gi

metrics:
  enabled: false               # a JMX exporter sidecar for each server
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

image:
  registry: docker.io
  repository: library/cassandra
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

# The kit's defaults follow. They are generated: to change a block, move it above this line.
users: []                      # additional users: - {name: reports, access: read}
logins: {}                     # written by the portal when it rotates a password
persistence: {size: 10Gi, storageClass: ""}
clientProbe:                   # repeats the probe as a client in the first pod; a failure restarts nothing
  enabled: true
  resources: {cpu: 5m, cpuLimit: "", memory: 64Mi}
networkPolicy: {enabled: true, clients: cluster, namespaces: []}   # namespaces: also allowed, for clients: namespace
nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 120
clusterDomain: cluster.local
fullnameOverride: ""
global: {imageRegistry: "", imagePullSecrets: [], openshift: false}   # openshift: the platform assigns user IDs
