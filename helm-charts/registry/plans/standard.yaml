# For a team.
resources: {cpu: 250m, memory: 512Mi}
persistence: {size: 100Gi}
metrics: {enabled: true}
