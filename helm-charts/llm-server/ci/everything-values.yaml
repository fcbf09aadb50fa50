model: {name: "1.5", claim: weights, path: qwen/model.gguf}
contextTokens: 1048576
arguments: [--temp, "0.2"]
auth: {apiKey: a-key-of-sixteen-or-more}
replicas: 2
resources: {cpu: "1", cpuLimit: "2", memory: 2Gi}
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
