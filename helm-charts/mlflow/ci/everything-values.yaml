auth: {password: A-password-of-my-own}
resources: {cpuLimit: "2"}
ingress: {enabled: true, host: mlflow.example.org, className: nginx, tls: mlflow-tls}
metrics: {operator: true}
networkPolicy: {clients: namespace, namespaces: [training]}
nodeSelector: {pool: tools}
image: {digest: "sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
