# One copy of each version and one router, for evaluation.
replicas: 1
resources: {cpu: 100m, memory: 512Mi}
router: {replicas: 1}
