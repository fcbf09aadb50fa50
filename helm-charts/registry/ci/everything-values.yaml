auth: {username: ci, password: only-an-example}
garbageCollection: {hour: 23}
persistence: {size: 20Gi, storageClass: fast}
service: {type: ClusterIP}
ingress: {enabled: true, className: nginx, host: images.example.org, tls: images-tls}
metrics: {enabled: true}
networkPolicy: {clients: cluster}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: apps, effect: NoSchedule}]
terminationGracePeriodSeconds: 300
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
