code: 'image.pull_failed'
now: 2026-11-21T10:00:00Z
object:
  apiVersion: v1
  kind: Pod
  metadata: {name: db-0, namespace: shop, uid: u1}
  spec: {nodeName: node1, containers: [{name: db, image: 'postgres:17', resources: {limits: {memory: 256Mi}, requests: {memory: 8Gi, cpu: 500m}}}]}
  status:
    phase: Pending
    conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "True"}]
    containerStatuses: [{name: db, image: 'postgres:17', ready: false, restartCount: 0, state: {waiting: {reason: ErrImagePull, message: 'failed to extract layer sha256:a429b401c403: no space left on device'}}}]
