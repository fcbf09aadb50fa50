serverVersion: "1.7.1"
modelName: iris
models:
  - {version: "1", weight: 85, uri: s3://models/iris/1/model.joblib, sha256: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef, replicas: 3}
  - {version: v2-rc, weight: 10, claim: trained, path: iris/2/model.bst, implementation: mlserver_xgboost.XGBoostModel, cpu: "2", memory: 4Gi}
  - {version: "3", weight: 5, uri: s3://models/iris/3/, implementation: rules.Rules, extra: {threshold: 0.5}}
  - {version: "4", weight: 0, image: {registry: docker.io, repository: seldonio/mlserver, tag: "1.7.1"}, path: /opt/mlserver/iris, replicas: 0}
  - {version: "5", weight: 0, format: mlflow, uri: s3://models/iris/5/, python: "3.13", sha256: 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef}
pip: {index: "http://wheels.test:8000/simple"}
drift: {windowRows: 2000000, windowSeconds: 86400, threshold: 0.25}
auth: {enabled: true, seed: "0123456789abcdef0123456789abcdef"}
replicas: 2
parallelWorkers: 2
resources: {cpu: "1", cpuLimit: "2", memory: 2Gi}
download: {size: 5Gi}
bindings: {objectStore: lake-binding}
example: {inputs: [{name: x, shape: [1, 4], datatype: FP64, data: [5.1, 3.5, 1.4, 0.2]}]}
router:
  replicas: 3
  stickyHeader: X-User
  maxBodyMegabytes: 100
  timeoutSeconds: 300
  resources: {cpu: 200m, cpuLimit: "1", memory: 256Mi}
service: {type: NodePort, nodePort: 31880, annotations: {example.org/team: models}}
ingress: {enabled: true, className: nginx, host: models.example.org, tls: models-tls, annotations: {example.org/a: b}}
metrics: {enabled: true, operator: true}
networkPolicy: {enabled: true, clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: models, effect: NoSchedule}]
terminationGracePeriodSeconds: 120
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
