# For many runs and large models.
resources: {cpu: "1", memory: 4Gi}
scratch: 50Gi
