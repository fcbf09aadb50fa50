# RabbitMQ: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.3.8"
replicas: 1                    # servers; from three on, every quorum queue has three copies
settings:
  extra: {}                    # additional settings of rabbitmq.conf, name: value
resources: {cpu: 250m, cpuLimit: "", memory: 1Gi}
image: {registry: docker.io, repository: library/rabbitmq, tag: "", digest: "", pullPolicy: IfNotPresent}
tools:                         # the sidecar that probes the server; its image also applies the users and takes the backups
  resources: {cpu: 5m, cpuLimit: "", memory: 128Mi}
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}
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
persistence: {size: 10Gi, storageClass: ""}
metrics: {enabled: false, operator: false}   # operator: a PodMonitor and the alerts, for the Prometheus Operator
networkPolicy: {enabled: true, clients: cluster, namespaces: []}   # namespaces: also allowed, for clients: namespace
nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 120
clusterDomain: cluster.local
fullnameOverride: ""
global: {imageRegistry: "", imagePullSecrets: [], openshift: false}   # openshift: the platform assigns user IDs
