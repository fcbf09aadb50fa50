serverVersion: "5.0.8"
replicas: 3
racks: 3
datacenter: Paris
clusterName: Shop ring
auth: {username: shop, password: "S3cret,with@signs", adminPassword: "Of-the-superuser1", seed: a-seed-that-is-written-down-once-and-kept}
keyspace: orders
databases: [{name: billing, app: billing}]
users: [{name: report_reader, access: read, database: billing}]
logins: {shop: {slot: b, other: closing}, app-billing: {app: shop/billing, database: billing}}
settings: {heap: 512M, jvmOptions: ["-Dcassandra.ring_delay_ms=30000", "-XX:MaxDirectMemorySize=256M"], commitLog: periodic, extra: {concurrent_writes: 64, auto_snapshot: true, compaction_throughput: 32MiB/s}}
scaleIn: {confirmed: false}
resources: {cpu: 300m, cpuLimit: "1", memory: 1Gi}
persistence: {size: 20Gi, storageClass: fast}
metrics: {enabled: true, operator: true, resources: {memory: 160Mi}}
networkPolicy: {enabled: true, clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: databases, effect: NoSchedule}]
terminationGracePeriodSeconds: 180
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
