# For trying things out.
resources: {cpu: 100m, memory: 768Mi}
