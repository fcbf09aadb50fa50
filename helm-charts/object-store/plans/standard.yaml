# Every object on two of three volume servers, its metadata on three filers: any one node may be lost.
replicas: 2
copies: 2
resources: {cpu: 250m, memory: 768Mi}
persistence: {size: 20Gi}
volume: {replicas: 3, resources: {cpu: 250m, memory: 1Gi}, persistence: {size: 100Gi}}
filer: {replicas: 3, resources: {cpu: 250m, memory: 1Gi}}
master: {replicas: 3, resources: {cpu: 50m, memory: 256Mi}, persistence: {size: 1Gi}}
