# Three servers in three zones, each with a copy of every row: a whole zone may be lost.
replicas: 3
racks: 3
resources: {cpu: "1", memory: 4Gi}
persistence: {size: 100Gi}
