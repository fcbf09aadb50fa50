code: 'job.running'
names: ['0', '1']
now: 2026-11-21T10:00:00Z
progressing_since: 2026-11-21T04:00:00Z
objects:
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: load, namespace: shop}
    spec: {completions: 1}
    status: {active: 1, ready: 1, conditions: []}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: backups, namespace: shop, uid: c1}
    spec: {storageClassName: standard}
    status: {phase: Pending}
events:
  - involvedObject: {kind: PersistentVolumeClaim, name: backups, uid: c1}
    reason: WaitForFirstConsumer
    message: waiting for first consumer to be created before binding
    lastTimestamp: "2026-11-21T09:58:00Z"
pods:
  - apiVersion: v1
    kind: Pod
    metadata: {name: load-1, namespace: shop, uid: p1, ownerReferences: [{kind: Job, name: load, controller: true}]}
    spec: {nodeName: node1, containers: [{name: main, image: 'spark:4'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "True"}]
      containerStatuses: [{name: main, image: 'spark:4', ready: true, restartCount: 0, state: {running: {startedAt: 2026-11-21T04:00:10Z}}}]
