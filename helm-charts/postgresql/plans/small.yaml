# For evaluation and small applications.
resources: {cpu: 100m, memory: 256Mi}
persistence: {size: 5Gi}
settings: {maxConnections: 50}
