replicas: 3
auth: {username: shop, password: "S3cret,with@signs", seed: a-seed-that-is-written-down-once-and-kept}
users: [{name: reports, access: read}, {name: worker}]
logins: {shop: {slot: b, other: closing}}
settings: {extra: {consumer_timeout: 3600000, default_queue_type: classic}}
resources: {cpu: 300m, cpuLimit: "1", memory: 2Gi}
persistence: {size: 20Gi, storageClass: fast}
metrics: {enabled: true, operator: true}
networkPolicy: {clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
