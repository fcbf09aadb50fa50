# For development.
resources: {cpu: 100m, memory: 256Mi}
persistence: {size: 1Gi}
