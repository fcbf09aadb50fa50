# Three servers: every row is on three disks, and one server may be lost.
replicas: 3
resources: {cpu: "1", memory: 4Gi}
persistence: {size: 100Gi}
