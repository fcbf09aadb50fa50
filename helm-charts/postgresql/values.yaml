# PostgreSQL: every value, with its default. The defaults are those of the small plan.

serverVersion: "18.7"          # 18.x or 17.x. Another major version needs upgrade.from.
upgrade:
  from: ""                     # the version before a change of the major version: see Versions in the README
replicas: 1                    # servers: one primary, and the others are replicas
primary: 0                     # the ordinal of the first primary; changing it causes a switchover
synchronous:
  replicas: 0                  # how many replicas have a commit on disk before it is acknowledged

patroni:                       # runs the servers when there are several
  index: https://pypi.org/simple   # each server fetches it from here at its first start, checked by digests
  image:                       # Python 3.13; with the packages in /wheels (files/Containerfile), nothing is fetched
    registry: docker.io
    repository: library/python
    tag: 3.13-slim
    digest: ""

auth:
  database: app                # created at the first start, owned by username
  username: app                # has all permissions on its database; not a superuser
  createDatabases: false       # grants CREATEDB to username; turning it off revokes nothing
  password: ""                 # empty: generated, and kept when the release is uninstalled
  adminPassword: ""            # of the superuser postgres; empty: generated and kept
  replicationPassword: ""      # for replication between the servers; empty: generated and kept
  loginPasswords: ""           # written by the portal
  seed: ""                     # for rendering without cluster access: unset secrets are derived from it, the same on every render

users: []                      # additional users: {name, access, database}; one that is removed is dropped
databases: []                  # additional databases: {name, app}; one that is removed stays
logins: {}                     # written by the portal
extensions: []                 # created in all these databases, such as vector, postgis or pg_trgm

tls:
  enabled: false               # the portal turns it on for new services
  required: false              # true: connections without TLS are refused
  hosts: []                    # more names and IP addresses for the certificate
  authority: ""                # BASE64-OF-KEY.BASE64-OF-CERTIFICATE, both PEM; empty: generated and kept

pooler:                        # PgBouncer beside each server, on port 6432
  enabled: false
  mode: transaction            # or session
  maxClients: 1000
  resources: {cpu: 50m, cpuLimit: "", memory: 128Mi}
  image: {registry: ghcr.io, repository: cloudnative-pg/pgbouncer, tag: 1.26.1, digest: ""}

settings:
  maxConnections: 100
  sharedBuffers: ""            # empty: a quarter of the memory
  extra: {}                    # additional settings of postgresql.conf, name: value

resources:
  cpu: 100m                    # request
  cpuLimit: ""                 # empty: may use what the node has free
  memory: 256Mi                # request and limit

persistence:
  size: 5Gi
  storageClass: ""             # empty: the default of the cluster

service:
  type: ClusterIP              # ClusterIP, NodePort or LoadBalancer
  nodePort: 0                  # 0: the cluster chooses
  annotations: {}
  allowedAddresses: []         # ranges that a LoadBalancer admits; empty: all

bindings:
  objectStore: ""              # the binding Secret of an object store in the namespace, for backups

backup:
  enabled: false               # scheduled base backups and continuous WAL archiving to the bound object store
  schedule: "0 3 * * *"        # base backup schedule, in UTC: minute, hour, day, month, day of the week
  keep: 7                      # backups; WAL is kept back to the oldest
  archiveTimeout: 60           # seconds until a partial WAL segment is archived: the maximum data loss
  prefix: ""                   # folder in the bucket; empty: NAMESPACE/NAME
  processes: 2                 # that copy a base backup or restore it; each needs about 40 MiB of backup.resources.memory
  resources: {cpu: 20m, cpuLimit: "", memory: 160Mi}
  image: {}                    # unused; it is accepted from values that were written for versions before 2.0.0

pgbackrest:
  image:
    registry: docker.io
    repository: percona/percona-pgbackrest
    tag: 2.59.1-2
    digest: ""

archive:                       # the encrypted archive in the backup storage; the portal sets these
  secret: ""                   # a Secret with endpoint, bucket, region, access-key-id and secret-access-key or role, key and restore-key
  prefix: ""                   # folder that the WAL goes to, encrypted with key; empty: none is written
  restore: false               # restore.prefix is in this bucket, encrypted with restore-key

restore:                       # for the first start, when there is no data
  prefix: ""                   # folder of the backups to restore from; empty: begin with an empty database
  time: ""                     # such as 2026-11-27 04:30:00+00; empty: the end of the archived WAL
  follow: false                # true: a read-only standby that keeps replaying that archive; turning it off promotes it

metrics:
  enabled: false               # an exporter sidecar in each server pod
  operator: false              # a PodMonitor and the alerts, for the Prometheus Operator
  resources: {cpu: 20m, cpuLimit: "", memory: 48Mi}
  image:
    registry: quay.io
    repository: prometheuscommunity/postgres-exporter
    tag: v0.19.1
    digest: ""

clientProbe:                   # repeats the probe as a client in the first pod; a failure restarts nothing
  enabled: true
  resources: {cpu: 5m, cpuLimit: "", memory: 64Mi}

networkPolicy:
  enabled: true
  clients: cluster             # namespace, cluster or anywhere
  namespaces: []               # additional allowed namespaces, for clients: namespace

image:
  registry: docker.io
  repository: library/postgres
  tag: ""                      # empty: serverVersion
  digest: ""                   # sha256:… pins the image in addition to its tag
  pullPolicy: IfNotPresent

extensionImage:                # in place of image.registry and image.repository, for the extensions that the official image lacks
  registry: ghcr.io
  repository: cloudnative-pg/postgis
  # tags: []                   # whole tags, such as 18.7-3.7.0-standard-trixie; they take precedence over extension-tags.yaml
  postgis17: ""                # deprecated: makes the tag SERVER_VERSION-THIS-standard-trixie. After 17.12 and 18.6, the table wins unless this is higher.
  postgis18: ""

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 120
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""            # overrides image.registry
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
