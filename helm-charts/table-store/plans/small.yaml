resources: {cpu: 100m, memory: 256Mi}
