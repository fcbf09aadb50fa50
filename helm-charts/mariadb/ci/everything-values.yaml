replicas: 3
databases: [{name: shop_eu}]
users: [{name: reports, access: read}, {name: shop, access: owner, database: shop_eu}]
auth: {seed: a-seed-that-is-written-down-once-and-kept}
settings: {maxConnections: 200, extra: {long_query_time: 2, slow_query_log: true}}
metrics: {enabled: true, operator: true}
networkPolicy: {clients: namespace, namespaces: [shop]}
logins: {app: {slot: b, other: closing}}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
