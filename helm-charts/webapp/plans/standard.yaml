# For production: it survives the loss of a node.
replicas: 2
resources: {cpu: 500m, memory: 1Gi}
metrics: {enabled: true}
router: {replicas: 2, resources: {cpu: 200m}}
