# One broker, for development: what it holds is on one disk only.
replicas: 1
resources: {cpu: 250m, memory: 768Mi}
persistence: {size: 5Gi}
