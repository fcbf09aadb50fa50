serverVersion: "4.0.5"
auth: {token: ThisIsTheTokenOfClients, secret: ThisIsBetweenTheParts1}
workers:
  replicas: 4
  cores: 4
  resources: {cpu: "2", cpuLimit: "4", memory: 8Gi}
  scratch: 50Gi
connect: {executors: {minimum: 0, maximum: 8}, resources: {cpu: "1", cpuLimit: "2", memory: 4Gi}}
master: {resources: {cpu: 200m, cpuLimit: "1", memory: 1Gi}, persistence: {size: 2Gi, storageClass: fast}}
history: {enabled: true, days: 30, resources: {cpu: 200m, cpuLimit: "1", memory: 2Gi}}
bindings: {kafka: events-binding, cassandra: views-binding, objectStore: lake-binding, database: catalog-binding}
connectors: {source: download, repository: "https://maven.example.org/central"}
settings: {extra: {spark.sql.shuffle.partitions: 16, spark.sql.ansi.enabled: false}}
service: {type: NodePort, nodePort: 31502, annotations: {example.org/team: data}}
ingress: {enabled: true, className: nginx, host: spark.example.org, tls: spark-tls, annotations: {example.org/team: shop}}
metrics: {enabled: true, operator: true}
networkPolicy: {enabled: true, clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: compute, effect: NoSchedule}]
terminationGracePeriodSeconds: 300
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
