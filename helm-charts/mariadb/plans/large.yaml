# Tolerates the loss of one server.
replicas: 3
resources: {cpu: "4", memory: 16Gi}
persistence: {size: 500Gi}
settings: {maxConnections: 500}
