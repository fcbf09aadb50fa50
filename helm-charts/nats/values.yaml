# NATS: every value, with its default. The defaults are those of the small plan.

serverVersion: "2.15.3"
replicas: 1                    # servers: 1 or 3
settings:
  writersPurge: false          # users with write access may purge streams; the portal turns it on for new services
  sync: always                 # always: a message is on disk before it is acknowledged. Or an interval such as 2m, which is faster
  maxPayloadKiB: 1024
  maxConnections: 65536
tools:                         # the sidecar with the nats command
  resources: {cpu: 10m, cpuLimit: "", memory: 128Mi}
  image: {registry: docker.io, repository: natsio/nats-box, tag: 0.19.7-nonroot, digest: ""}
metrics:
  enabled: false               # an exporter sidecar for each server
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 10m, cpuLimit: "", memory: 48Mi}
  image: {registry: docker.io, repository: natsio/prometheus-nats-exporter, tag: 0.20.3, digest: ""}
image: {registry: docker.io, repository: library/nats, tag: "", digest: "", pullPolicy: IfNotPresent}   # tag: empty for VERSION-alpine
clientProbe: {enabled: true}   # the sidecar tools repeats the probe in the first pod; a failure restarts nothing

# The kit's defaults follow. They are generated: to change a block, move it above this line.
auth:
  username: app
  password: ""                 # empty: generated, and kept when the release is uninstalled
  loginPasswords: ""           # written by the portal when it rotates a password
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render
users: []                      # additional users: - {name: reports, access: read}
logins: {}                     # written by the portal when it rotates a password
tls:
  enabled: false               # the portal turns it on for new services
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}
resources: {cpu: 100m, cpuLimit: "", memory: 256Mi}
persistence: {size: 10Gi, storageClass: ""}
service: {type: ClusterIP, nodePort: 0, annotations: {}}
networkPolicy: {enabled: true, clients: cluster, namespaces: []}   # namespaces: also allowed, for clients: namespace
nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 120
clusterDomain: cluster.local
fullnameOverride: ""
global: {imageRegistry: "", imagePullSecrets: [], openshift: false}   # openshift: the platform assigns user IDs
