# For evaluation.
resources: {cpu: 100m, memory: 1Gi}
persistence: {size: 5Gi}
