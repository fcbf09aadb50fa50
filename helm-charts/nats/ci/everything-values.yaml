replicas: 3
auth: {username: shop, password: "S3cret,with@signs", seed: a-seed-that-is-written-down-once-and-kept}
users: [{name: reports, access: read}, {name: till}]
logins: {till: {slot: b, other: closing}}
settings: {sync: 2m, maxPayloadKiB: 8192, maxConnections: 1000000}
tls: {enabled: true, authority: a2V5.Y2VydA==, hosts: [nats.example.org]}  # the words key and cert
persistence: {size: 20Gi, storageClass: fast}
service: {type: NodePort, nodePort: 30422}
metrics: {enabled: true, operator: true}
networkPolicy: {clients: namespace}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
