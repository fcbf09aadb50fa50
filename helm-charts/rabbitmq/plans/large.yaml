# Tolerates the loss of one server.
replicas: 3
resources: {cpu: "4", memory: 8Gi}
persistence: {size: 200Gi}
