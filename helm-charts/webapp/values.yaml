# Web app: every value that has a default. The defaults are those of the small plan.

source:                        # what the portal builds; with Helm alone, set image
  git: {url: "", ref: "", username: "", token: "", sshKey: "", hostKey: "", secret: ""}
  upload: ""
  files: {}
  folder: ""
  builder: auto
  version: ""
  installCommand: ""
  buildCommand: ""
  usePlan: false
  buildSecrets: []
  dockerfile: Dockerfile
built: {}                      # written by the portal

image:
  registry: docker.io
  repository: ""
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

command: ""                    # empty: web of the Procfile, else the image's own
release:
  command: ""                  # empty: release of the Procfile
  timeoutSeconds: 900
workers: []                    # {name, replicas, command}
cron: []                       # {name, schedule, command, timeZone, timeoutSeconds}

env: {}
secrets: {}
configFiles: {}                # texts by their absolute paths
bindings: {database: "", mysql: "", cache: "", objectStore: "", kafka: "", rabbitmq: "", nats: "", cassandra: "", spark: "", tableStore: "", mlflow: "", model: "", llm: "", app: ""}

persistence: {enabled: false, path: /data, size: 5Gi, storageClass: ""}   # a volume of the web process

health:
  path: ""
  startSeconds: 120

allowRoot: false

replicas: 1
autoscaling: {enabled: false, minimum: 1, maximum: 5, cpuPercent: 70}
resources: {cpu: 100m, cpuLimit: "", memory: 512Mi}

sleep:
  enabled: false
  idleSeconds: 900
  ignorePaths: []

router:                        # runs only with sleep.enabled or metrics.enabled
  replicas: 1
  queue: 500
  waitSeconds: 60
  resources: {cpu: 100m, cpuLimit: "", memory: 128Mi}
  image: {registry: docker.io, repository: library/haproxy, tag: 3.0.31, digest: ""}
activator:                     # beside each router
  resources: {cpu: 10m, cpuLimit: "", memory: 48Mi}
  image: {registry: docker.io, repository: library/python, tag: 3.13-slim, digest: ""}

service: {type: ClusterIP, nodePort: 0, annotations: {}}
ingress: {enabled: false, className: "", host: "", path: /, tls: "", annotations: {}, gateway: ""}
metrics: {enabled: false, operator: false}
networkPolicy: {enabled: true, clients: cluster, namespaces: []}

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 30
clusterDomain: cluster.local
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
