# One executor with one core.
driver: {resources: {cpu: 100m, memory: 1536Mi}}
executors: {number: 1, cores: 1, resources: {cpu: 250m, memory: 1Gi}}
