# Two replicas, for a quantized model of up to 14 billion parameters.
replicas: 2
parallelRequests: 4
resources: {cpu: "8", memory: 16Gi}
persistence: {size: 40Gi}
