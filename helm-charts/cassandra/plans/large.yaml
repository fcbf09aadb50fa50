# Six big servers. Memory beyond the heap is used by the system to cache what is read.
replicas: 6
resources: {cpu: "4", memory: 16Gi}
persistence: {size: 500Gi}
