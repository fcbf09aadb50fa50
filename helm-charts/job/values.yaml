# A job: every value, with its default. The defaults are those of the small plan.

source:                        # the portal builds an image from it; with Helm alone, set image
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

image:                         # used while there is no source
  registry: docker.io
  repository: library/python
  tag: 3.13-slim
  digest: ""
  pullPolicy: IfNotPresent

command: ""                    # a shell script; empty: `job` of the Procfile, else the image's own command
arguments: []                  # of the image's entrypoint, or "$@" of the script

schedule:
  cron: ""                     # such as "0 3 * * *"; empty: none
  timeZone: UTC
runOnChange: auto              # run at install and after a change: always, never, or auto: unless there is a schedule

retries: 3                     # of each worker; an eviction does not count
timeoutSeconds: 86400          # for all attempts together; 0: no limit

env: {}
secrets: {}
bindings: {database: "", mysql: "", cache: "", objectStore: "", kafka: "", rabbitmq: "", nats: "", cassandra: "", spark: "", tableStore: "", mlflow: "", model: "", llm: "", app: ""}

workers: 1
resources:                     # of each worker
  cpu: 100m
  cpuLimit: ""
  memory: 512Mi
  disk: ""                     # ephemeral storage; empty: no request
gpu:
  count: 0                     # of each worker
  resource: nvidia.com/gpu
  runtimeClass: ""

scratch: 10Gi                  # /tmp
volume:
  claim: ""                    # an existing PersistentVolumeClaim, mounted at /data

user: 0                        # 0: the Dockerfile's, else 1000

networkPolicy:
  enabled: true

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 30
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
