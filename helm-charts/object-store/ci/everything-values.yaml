serverVersion: "4.47"
users:
  - {name: shop, buckets: [orders, pictures], accessKeyId: SHOPKEY00000000000001, secretAccessKey: "ShopSecret/With+Signs0001"}
  - {name: auditor, buckets: [orders], actions: [Read, List], accessKeyId: AUDITKEY0000000000001, secretAccessKey: "AuditSecret/With+Signs001"}
buckets:
  - {name: orders, versioning: true}
  - {name: pictures}
copies: 2
replicas: 2
resources: {cpu: 200m, cpuLimit: "1", memory: 512Mi}
persistence: {size: 20Gi, storageClass: fast}
volume: {replicas: 3, resources: {cpu: 300m, cpuLimit: "2", memory: 1Gi}, persistence: {size: 60Gi, storageClass: big}}
etcd: {resources: {cpu: 200m, cpuLimit: "1", memory: 512Mi}}
filer: {replicas: 3, resources: {cpu: 300m, cpuLimit: "2", memory: 1Gi}}
master: {replicas: 3, resources: {cpu: 60m, cpuLimit: 500m, memory: 256Mi}, persistence: {size: 2Gi, storageClass: fast}}
auth: {adminSecretKey: "Admin-secret-key-0001", internalKey: "Between-the-servers-01"}
service: {type: NodePort, nodePort: 31833, annotations: {example.org/team: shop}}
ingress: {enabled: true, className: nginx, host: objects.example.org, tls: objects-tls, annotations: {example.org/body-size: "0"}}
metrics: {enabled: true, operator: true}
networkPolicy: {enabled: true, clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: storage, effect: NoSchedule}]
terminationGracePeriodSeconds: 120
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
tls: {enabled: true, hosts: [files.example.org], authority: a2V5.Y2VydA==}
logins: {app: {slot: b, other: closing}}
