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
metrics: {enabled: false, operator: false}   # operator: a PodMonitor and the alerts, for the Prometheus Operator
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
