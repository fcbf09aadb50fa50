# For evaluation and small applications.
replicas: 1
resources: {cpu: 100m, memory: 512Mi}
persistence: {size: 5Gi}
