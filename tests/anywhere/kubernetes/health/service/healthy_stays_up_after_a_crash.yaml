code: ''
now: 2026-11-21T10:00:00Z
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: shop, generation: 1}
    spec: {replicas: 1}
    status: {observedGeneration: 1, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1}
pods:
  - apiVersion: v1
    kind: Pod
    metadata: {name: web-5d4f-1, namespace: shop, uid: p1, labels: {pod-template-hash: 5d4f}, ownerReferences: [{kind: ReplicaSet, name: web-5d4f, controller: true}]}
    spec: {nodeName: node1, containers: [{name: web, image: 'nginx:1.29'}]}
    status:
      phase: Running
      conditions: [{type: Ready, status: "True"}, {type: PodScheduled, status: "True"}]
      containerStatuses: [{name: web, ready: true, restartCount: 3, state: {running: {startedAt: '2026-11-21T09:59:45Z'}}, lastState: {terminated: {exitCode: 1, reason: Error}}}]
