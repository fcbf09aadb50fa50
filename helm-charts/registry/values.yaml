# Image registry: every value, with its default. The defaults are those of the small plan.

serverVersion: 3.1.2

auth:
  username: builder
  password: ""                 # empty: generated, and kept when the release is uninstalled
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

garbageCollection:
  enabled: true
  hour: 4                      # UTC

resources: {cpu: 50m, cpuLimit: "", memory: 256Mi}
persistence: {size: 10Gi, storageClass: ""}

pullFrom: auto                 # domain or nodePort; auto: the domain if it has a certificate
service:
  type: NodePort               # nodes pull from this port of 127.0.0.1
  nodePort: 0                  # 0: derived from namespace and name
  annotations: {}
ingress: {enabled: false, className: "", host: "", tls: "", annotations: {}, gateway: ""}
metrics: {enabled: false, operator: false}
networkPolicy: {enabled: true, clients: anywhere, namespaces: []}   # nodes are not pods

image: {registry: docker.io, repository: library/registry, tag: "", digest: "", pullPolicy: IfNotPresent}
pythonImage: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}   # hashes the password

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 30
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
