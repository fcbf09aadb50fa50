# Three controllers and three brokers: every record is on three disks, and one of each may be lost.
replicas: 3
controllers: 3
controller: {resources: {cpu: 100m, memory: 768Mi}, persistence: {size: 5Gi}}
resources: {cpu: 500m, memory: 2Gi}
persistence: {size: 50Gi}
