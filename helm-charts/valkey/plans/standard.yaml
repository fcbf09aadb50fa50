# For an application in production: a primary and two replicas, of which one is promoted when the primary is lost.
replicas: 3
resources: {cpu: 500m, memory: 2Gi}
proxy: {resources: {cpu: 100m, memory: 128Mi}}
persistence: {size: 8Gi}
