# Object store (SeaweedFS): every value, with its default. The defaults are those of the small plan.

serverVersion: "4.55"          # a later version reads the data of an earlier one, not the other way round

users:                         # each has its own access key in a Secret; the first user's is in NAME-binding
  - {name: app, buckets: [data], actions: [Read, Write, List, Tagging]}

buckets:                       # created if missing, never removed
  - {name: data, versioning: false}

copies: 1                      # of every object, on as many volume servers
apart: servers                 # copies on different servers, or in different zones (Kubernetes 1.35 and later)

sync: true                     # an object is on disk before it is acknowledged; false is faster

replicas: 1                    # S3 servers
resources:                     # of each
  cpu: 100m
  cpuLimit: ""
  memory: 384Mi
persistence:                   # without volume servers: all data. With them: the filer metadata.
  size: 10Gi
  storageClass: ""

volume:                        # servers that hold the objects. 0: a single all-in-one server.
  replicas: 0
  resources: {cpu: 250m, cpuLimit: "", memory: 1Gi}
  persistence: {size: 50Gi, storageClass: ""}

filer:                         # stores the object metadata: 3 with volume servers, or 1 without failover
  replicas: 0
  resources: {cpu: 250m, cpuLimit: "", memory: 1Gi}

etcd:                          # beside each of three filers; it replicates their metadata
  resources: {cpu: 50m, cpuLimit: "", memory: 1Gi}
  image: {registry: quay.io, repository: coreos/etcd, tag: v3.6.17, digest: ""}

master:                        # tracks where objects are stored: 3 with volume servers
  replicas: 0
  resources: {cpu: 50m, cpuLimit: "", memory: 256Mi}
  persistence: {size: 1Gi, storageClass: ""}

scaleIn:
  confirmed: false             # true: the objects of the volume servers being removed have been moved off

auth:
  adminSecretKey: ""           # used to create buckets; empty: generated and kept
  internalKey: ""              # authenticates the servers to each other; empty: generated and kept
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render
  loginPasswords: ""           # written by the portal, as logins is
logins: {}                     # the users of bindings, and the state of rotations

tls:
  enabled: false               # HTTPS at the port 8334, beside HTTP; the portal turns it on for new services
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept
  resources: {cpu: 5m, cpuLimit: 100m, memory: 16Mi}   # of the sidecar that signs the certificate
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

service:
  type: ClusterIP
  nodePort: 0
  annotations: {}

ingress:
  enabled: false
  className: ""
  host: ""
  path: /
  tls: ""
  annotations: {}
  gateway: ""

metrics:
  enabled: false
  operator: false

clientProbe:                   # repeats the probe as a client beside each S3 server; a failure restarts nothing
  enabled: true
  resources: {cpu: 5m, cpuLimit: "", memory: 64Mi}

networkPolicy:
  enabled: true
  clients: cluster
  namespaces: []               # additional allowed namespaces, for clients: namespace

image:
  registry: docker.io
  repository: chrislusf/seaweedfs
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

tools:                         # creates the buckets
  image: {registry: docker.io, repository: curlimages/curl, tag: 8.23.0, digest: ""}

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 90
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
