code: 'image.rate_limited'
now: 2026-11-21T10:00:00Z
object:
  apiVersion: v1
  kind: Pod
  metadata: {name: db-0, namespace: shop, uid: u1}
  spec: {nodeName: node1, containers: [{name: db, image: 'postgres:17', resources: {limits: {memory: 256Mi}, requests: {memory: 8Gi, cpu: 500m}}}]}
  status:
    phase: Pending
    conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "True"}]
    containerStatuses: [{name: db, image: 'postgres:17', ready: false, restartCount: 0, state: {waiting: {reason: ErrImagePull, message: 'failed to copy: httpReadSeeker: failed open: unexpected status code https://registry-1.docker.io/v2/library/postgres/manifests/sha256:4f1c: 429 Too Many Requests - Server message: toomanyrequests: You have reached your unauthenticated pull rate limit.'}}}]
