code: 'workload.progressing'
now: 2026-11-21T10:00:00Z
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop, generation: 1}
    spec: {replicas: 2}
    status:
      observedGeneration: 1
      replicas: 2
      updatedReplicas: 2
      readyReplicas: 0
      availableReplicas: 0
pods:
  - apiVersion: v1
    kind: Pod
    metadata: {name: web-5d4f-1, namespace: shop, uid: p1, labels: {pod-template-hash: 5d4f}, ownerReferences: [{kind: ReplicaSet, name: web-5d4f, controller: true}]}
    spec: {nodeName: node1, containers: [{name: db, image: 'postgres:17', resources: {limits: {memory: 256Mi}, requests: {memory: 8Gi, cpu: 500m}}}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "True"}]
      containerStatuses: [{name: db, ready: false, restartCount: 0, state: {running: {}}}]
events:
  - {type: Warning, reason: Unhealthy, lastTimestamp: '2026-11-21T09:59:55Z', message: 'Liveness probe failed: The probe as a client fails. The file /tmp/probe.log says why.', involvedObject: {kind: Pod, name: web-5d4f-1, uid: p1}}
