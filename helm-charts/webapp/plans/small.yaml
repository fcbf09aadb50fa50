# For evaluation.
resources: {cpu: 100m, memory: 512Mi}
