# For evaluation.
resources: {cpu: 100m, memory: 768Mi}
