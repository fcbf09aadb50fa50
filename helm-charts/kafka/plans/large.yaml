# Five controllers and six big brokers. Memory beyond the heap is used by the system to cache what is read.
replicas: 6
controllers: 5
controller: {resources: {cpu: 500m, memory: 2Gi}, persistence: {size: 20Gi}}
resources: {cpu: "2", memory: 8Gi}
persistence: {size: 500Gi}
