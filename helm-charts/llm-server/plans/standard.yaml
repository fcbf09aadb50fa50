# For a quantized model of up to eight billion parameters.
resources: {cpu: "4", memory: 8Gi}
persistence: {size: 20Gi}
