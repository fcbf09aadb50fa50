# Tolerates the loss of one server.
replicas: 3
resources: {cpu: "1", memory: 2Gi}
persistence: {size: 50Gi}
