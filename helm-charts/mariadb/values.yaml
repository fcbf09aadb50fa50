# MariaDB: every value, with its default. The defaults are those of the small plan.

serverVersion: "11.8.10"
replicas: 1                    # servers; from three on, one may be lost

auth:
  database: app
  username: app                # has all privileges on its database
  password: ""                 # empty: generated, and kept when the release is uninstalled
  adminPassword: ""            # of the superuser admin; empty: generated and kept
  loginPasswords: ""           # written by the portal when it rotates a password
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

databases: []                  # additional databases: {name, app}; one that is removed stays

tls:
  enabled: false               # the portal turns it on for new services; without it, MariaDB signs a certificate itself
  required: false              # true: connections without TLS are refused
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

settings:
  maxConnections: 150
  extra: {}                    # additional server variables, name: value

resources: {cpu: 100m, cpuLimit: "", memory: 512Mi}
persistence: {size: 5Gi, storageClass: ""}

metrics:
  enabled: false               # an exporter beside each server
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 10m, cpuLimit: "", memory: 48Mi}
  image: {registry: docker.io, repository: prom/mysqld-exporter, tag: v0.20.0, digest: ""}

image: {registry: docker.io, repository: library/mariadb, tag: "", digest: "", pullPolicy: IfNotPresent}

# The kit's defaults follow. They are generated: to change a block, move it above this line.
users: []                      # additional users: - {name: reports, access: read}
logins: {}                     # written by the portal when it rotates a password
service: {type: ClusterIP, nodePort: 0, annotations: {}}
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
