resources: {cpu: "4", memory: 4Gi}
poolSize: 28
