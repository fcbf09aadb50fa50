# Tolerates the loss of one server.
replicas: 3
resources: {cpu: 500m, memory: 1Gi}
persistence: {size: 50Gi}
