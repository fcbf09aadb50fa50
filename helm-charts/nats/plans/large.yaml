# Tolerates the loss of one server.
replicas: 3
resources: {cpu: "2", memory: 8Gi}
persistence: {size: 500Gi}
