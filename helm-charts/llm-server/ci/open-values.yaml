engine: vllm
model: {token: hf_example}
gpu: {count: 2, runtimeClassName: nvidia}
resources: {cpu: "4", memory: 16Gi}
metrics: {enabled: false}
networkPolicy: {enabled: false}
service: {type: LoadBalancer}
