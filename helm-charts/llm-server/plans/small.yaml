# For a quantized model of up to a billion parameters.
resources: {cpu: 900m, memory: 1536Mi}
persistence: {size: 5Gi}
