port: 3000
release: {command: python manage.py migrate}
workers: [{name: mail, replicas: 2, command: python worker.py}]
cron: [{name: cleanup, schedule: 0 3 * * *, timeZone: Europe/Berlin, command: python cleanup.py}]
env: {LOG_LEVEL: info, WORKERS: 2}
secrets: {SECRET_KEY: only-an-example}
configFiles: {/etc/shop/config.toml: "token = \"only-an-example-too\"\n"}
bindings: {database: orders-binding, objectStore: files-binding, reports: reports-binding}
health: {path: /healthz}
autoscaling: {enabled: true, minimum: 2}
sleep: {enabled: true, ignorePaths: [/healthz]}
router: {replicas: 2}
metrics: {enabled: true}
ingress: {enabled: true, className: nginx, host: shop.example.org, tls: shop-tls}
networkPolicy: {clients: namespace, namespaces: [ingress]}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: apps, effect: NoSchedule}]
terminationGracePeriodSeconds: 300
clusterDomain: k8s.test
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
