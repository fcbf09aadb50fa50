# For load that varies.
autoscaling: {enabled: true, minimum: 3, maximum: 10}
resources: {cpu: "1", memory: 2Gi}
metrics: {enabled: true}
router: {replicas: 2, resources: {cpu: 500m}}
