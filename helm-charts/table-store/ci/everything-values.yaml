database: tables
region: eu-west-1
metrics: {operator: true}
networkPolicy: {clients: namespace, namespaces: [shop]}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
auth: {seed: a-seed-that-is-written-down-once-and-kept}
tls: {hosts: [tables.example.org, 192.0.2.7]}
