# For small models.
resources: {cpu: "1", memory: 4Gi}
