# For about 150 pods.
retention: {days: 30}
resources: {cpu: 100m, memory: 1Gi}
persistence: {size: 20Gi}
