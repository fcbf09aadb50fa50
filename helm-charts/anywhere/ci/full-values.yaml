publicUrl: https://anywhere.example.com:8443/
image: {registry: registry.example.com, repository: team/anywhere, tag: "1.2.3", pullSecrets: [registry]}
database: {existingSecret: db-binding}
redis: {existingSecret: valkey-binding, existingSecretKey: uri}
keys: {existingSecret: own-keys}
web: {replicas: 3}
worker: {replicas: 4}
pages: {url: "https://apps.example.com", tlsSecret: apps-tls}
gate: {replicas: 3}
ingress: {enabled: true, className: nginx, tlsSecret: anywhere-tls, annotations: {nginx.ingress.kubernetes.io/proxy-buffering: "off"}}
extraEnv: {ANYWHERE_LOG_LEVEL: DEBUG}
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: portal, operator: Exists}]
podLabels: {team: platform}
podAnnotations: {example.com/scrape: "true"}
backup:
  existingSecret: portal-backup
