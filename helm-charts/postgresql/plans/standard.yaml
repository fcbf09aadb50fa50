# For an application in production: each commit is on two of three servers, so one can fail.
replicas: 3
synchronous: {replicas: 1}
resources: {cpu: "1", memory: 2Gi}
persistence: {size: 50Gi}
settings: {maxConnections: 200}
