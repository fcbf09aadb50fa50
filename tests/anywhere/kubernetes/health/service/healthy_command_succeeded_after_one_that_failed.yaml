# The failed Job is of an earlier version of the chart, and has no labels. The last scheduled run was stopped.
now: 2026-11-21T10:00:00Z
objects:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db, namespace: shop, generation: 1}
    spec: {replicas: 1}
    status: {observedGeneration: 1, replicas: 1, readyReplicas: 1, updatedReplicas: 1, currentRevision: a, updateRevision: a}
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: db-cron-a, namespace: shop, labels: {anywhere/run-of: db, anywhere/run-command: a}}
    status: {lastScheduleTime: "2026-11-21T02:00:00Z", lastSuccessfulTime: "2026-11-21T01:04:00Z"}
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: db-cron-a-1, namespace: shop, creationTimestamp: "2026-11-20T01:00:00Z", ownerReferences: [{kind: CronJob, name: db-cron-a, controller: true}]}
    status: {failed: 1, conditions: [{type: Failed, status: "True", message: Job has reached the specified backoff limit}]}
