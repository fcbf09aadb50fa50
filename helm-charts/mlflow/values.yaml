# MLflow: every value, with its default. The defaults are those of the small plan.

serverVersion: "3.17.2"

bindings:                      # both are required
  database: ""                 # the binding Secret of a PostgreSQL database that nothing else uses
  objectStore: ""              # that of an S3 store; the files go to mlflow/ in its bucket

auth:
  password: ""                 # of the user admin. Empty: generated, and kept when the release is uninstalled
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

resources:
  cpu: 100m
  cpuLimit: ""
  memory: 768Mi
scratch: 5Gi                   # disk space for files on their way to or from the object store

service:
  type: ClusterIP
  nodePort: 0
  annotations: {}

ingress:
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
  registry: ghcr.io
  repository: mlflow/mlflow
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 30
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
