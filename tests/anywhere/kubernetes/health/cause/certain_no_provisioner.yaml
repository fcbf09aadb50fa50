code: 'storage.no_provisioner'
now: 2026-11-21T10:00:00Z
objects:
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: web, namespace: shop, generation: 1}
    spec: {replicas: 1}
    status:
      observedGeneration: 1
      replicas: 1
      updatedReplicas: 1
      readyReplicas: 0
      currentRevision: a
      updateRevision: a
pods:
  - apiVersion: v1
    kind: Pod
    metadata: {name: db-0, namespace: shop, uid: p0, labels: {controller-revision-hash: a}, ownerReferences: [{kind: StatefulSet, name: web, controller: true}]}
    spec: {containers: [{name: db, image: x}], volumes: [{persistentVolumeClaim: {claimName: data-db-0}}]}
    status:
      phase: Pending
      conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, lastTransitionTime: '2026-11-21T09:59:00Z', message: '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'}]
claims:
  - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data-db-0, namespace: shop}, spec: {storageClassName: fast}, status: {phase: Pending}}
events:
  - {type: Normal, reason: ExternalProvisioning, count: 21, lastTimestamp: '2026-11-21T09:59:55Z', message: "Waiting for a volume to be created either by the external provisioner 'example.org/disks' or manually by the system administrator.", involvedObject: {kind: PersistentVolumeClaim, name: data-db-0}}
