# For development.
replicas: 1
resources: {cpu: 100m, memory: 256Mi}
persistence: {size: 10Gi}
