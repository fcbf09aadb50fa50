# For development.
replicas: 1
resources: {cpu: 250m, memory: 1Gi}
persistence: {size: 10Gi}
