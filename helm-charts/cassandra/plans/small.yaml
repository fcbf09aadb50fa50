# One server, for development: what it holds is on one disk only.
replicas: 1
resources: {cpu: 500m, memory: 2Gi}
persistence: {size: 10Gi}
