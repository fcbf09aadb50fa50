# For training on large data.
resources: {cpu: "8", memory: 32Gi}
