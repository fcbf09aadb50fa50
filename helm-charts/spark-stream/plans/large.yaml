# Ten executors with eight cores each.
driver: {resources: {cpu: "1", memory: 8Gi}}
executors: {number: 10, cores: 8, resources: {cpu: "4", memory: 32Gi}, scratch: 200Gi}
