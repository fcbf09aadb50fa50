# For a team.
resources: {cpu: 500m, memory: 2Gi}
scratch: 20Gi
