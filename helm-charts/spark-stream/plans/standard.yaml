# Three executors with two cores each.
driver: {resources: {cpu: 500m, memory: 2Gi}}
executors: {number: 3, cores: 2, resources: {cpu: "1", memory: 6Gi}, scratch: 20Gi}
