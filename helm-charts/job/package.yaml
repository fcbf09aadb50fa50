apiVersion: anywhere/v1
title: Job
summary: Batch and cron jobs from git or an image.
category: compute
rank: 60
keywords: [job, cron, batch, schedule, script, training, pytorch, tensorflow, gpu]
license: Apache-2.0
links:
  - {title: Documentation, url: "https://kubernetes.io/docs/concepts/workloads/controllers/job/"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "0.1 cores and 512 MiB of memory. For scripts.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "One core and 4 GiB of memory for each worker. For small models.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "8 cores and 32 GiB of memory for each worker.", values: plans/large.yaml}
requires: {kubernetes: ">=1.29.0-0"}
creates:
  - 1 CronJob, which is suspended while there is no schedule
  - 1 Job for each run, with a pod for each worker
  - 1 headless Service, by which workers find each other
  - 1 Secret and 1 NetworkPolicy
guards:
  - path: fullnameOverride
    rule: no-change
    reason: Renaming it would create a different job.
    way: Install under the other name.
costs:
  - {unit: cpu, path: resources.cpu, times: workers}
  - {unit: memory, path: resources.memory, times: workers}
  - {unit: gpu, path: gpu.count, times: workers, when: {path: gpu.count, above: 0}}
volumeBackups:
  - unsupported: A job has no data of its own. Back up the services and the volume that it writes to.
build: {}
runs: {cron: schedule.cron, timeZone: schedule.timeZone}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
ownLogins: true
fullname: "{release}"
credentials: []
endpoints: []
snippets:
  - {id: run, title: Run now, language: shell, text: "anywhere runs start {service} --wait"}
notes: >-
  A job keeps no data of its own. Write results and checkpoints to a bound service.
