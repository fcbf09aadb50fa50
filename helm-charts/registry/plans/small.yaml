# For a few apps.
resources: {cpu: 50m, memory: 256Mi}
persistence: {size: 10Gi}
