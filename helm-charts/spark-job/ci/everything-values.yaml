serverVersion: "4.0.5"
main: {file: "s3a://lake/jobs/report.jar", class: org.example.Report}
arguments: [--day, "2026-11-27", a word with spaces]
run: 3
schedule: {cron: "0 3 * * 1-5", timeZone: Europe/Berlin}
runOnChange: always
retries: 5
timeoutSeconds: 7200
keepSeconds: 86400
driver: {resources: {cpu: "1", cpuLimit: "2", memory: 4Gi}}
executors: {number: 4, cores: 4, resources: {cpu: "2", cpuLimit: "4", memory: 8Gi}, scratch: 50Gi}
bindings: {kafka: events-binding, cassandra: views-binding, objectStore: lake-binding, database: catalog-binding}
connectors: {source: download, repository: "https://maven.example.org/central"}
history: {folder: spark-events/analytics}
settings: {extra: {spark.sql.shuffle.partitions: 16, spark.sql.ansi.enabled: false}}
metrics: {enabled: true, operator: true}
networkPolicy: {enabled: true}
image: {digest: "sha256:0123456789012345678901234567890123456789012345678901234567890123"}
nodeSelector: {kubernetes.io/arch: amd64}
tolerations: [{key: dedicated, operator: Equal, value: compute, effect: NoSchedule}]
terminationGracePeriodSeconds: 120
global: {imageRegistry: registry.test/mirror, imagePullSecrets: [mirror]}
