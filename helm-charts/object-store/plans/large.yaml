# For many clients: four S3 servers, six volume servers, every object on two of them.
replicas: 4
copies: 2
resources: {cpu: "1", memory: 2Gi}
persistence: {size: 100Gi}
volume: {replicas: 6, resources: {cpu: "1", memory: 4Gi}, persistence: {size: 1Ti}}
filer: {replicas: 3, resources: {cpu: "1", memory: 2Gi}}
etcd: {resources: {cpu: 500m, memory: 4Gi}}
master: {replicas: 3, resources: {cpu: 250m, memory: 1Gi}, persistence: {size: 2Gi}}
