apiVersion: anywhere/v1
title: LLM server
summary: Language models with an OpenAI-compatible API.
category: machine-learning
rank: 90
keywords: [llm, language model, openai, chat, llama.cpp, vllm, gguf, inference, ai]
license: MIT
links:
  - {title: llama.cpp, url: "https://github.com/ggml-org/llama.cpp/tree/master/tools/server"}
  - {title: vLLM, url: "https://docs.vllm.ai"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "About one core and 1.5 GiB of memory. For trying out a model of up to a billion parameters.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "4 cores and 8 GiB of memory. For a quantized model of up to eight billion parameters.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Two replicas with 8 cores and 16 GiB each. Tolerates the loss of one replica.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      text: Its proxy listens only on IPv4.
creates:
  - 1 StatefulSet, and a volume with the model for each replica, which is retained when the service is uninstalled
  - 2 Services, one for clients and a headless one
  - Secrets with the API key, for applications to bind to, and with the download token if there is one
  - 1 PodDisruptionBudget, 1 NetworkPolicy and, if enabled, 1 Ingress
scaling:
  - {component: server, title: Replicas, path: replicas, minimum: 1, maximum: 50, out: free, in: free}
guards:
  - {path: persistence.size, rule: no-decrease, reason: A volume can grow but not shrink., way: Install with a smaller volume under another name.}
  - {path: persistence.storageClass, rule: no-change, reason: The storage class of an existing volume cannot be changed., way: Install with the other storage class under another name.}
  - {path: fullnameOverride, rule: no-change, reason: Clients connect to the endpoint's current address., way: Install under the other name and move the clients.}
  - {path: clusterDomain, rule: no-change, reason: Clients connect to the endpoint's current address., way: Install again with the other domain.}
nodes:
  - {component: server, title: Replica, workload: "{fullname}", container: engine}
volumes:
  - {path: persistence.size, template: data}
volumeBackups:
  - {unsupported: "The volumes hold only a copy of the model, which a new replica downloads again."}
failover:
  - {when: {path: replicas, above: 1}, mode: automatic, summary: The other replicas take new requests.}
  - {mode: none, summary: "Single replica: a restart causes downtime.", fix: scale}
costs:
  - {unit: cpu, path: resources.cpu, times: replicas}
  - {unit: memory, path: resources.memory, times: replicas}
  - {unit: cpu, path: proxy.resources.cpu, times: replicas}
  - {unit: memory, path: proxy.resources.memory, times: replicas}
  - {unit: disk, path: persistence.size, times: replicas}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe: [{endpoint: api, path: /health}]
binding: {secret: "{fullname}-binding", type: openai}
fullname: "{release}"
credentials: [uri, host, port, api-key, model-name]
endpoints:
  - {name: api, service: "{fullname}", port: 8080, scope: inside, protocol: http}
pages: []
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - id: python
    title: Python
    language: python
    text: |
      # pip install openai, and set OPENAI_API_KEY to the API key
      from openai import OpenAI

      client = OpenAI(base_url="http://{host}:{port}/v1")
      messages = [{"role": "user", "content": "What is the capital of France?"}]
      for chunk in client.chat.completions.create(model="{model_name}", messages=messages, stream=True):
          print(chunk.choices[0].delta.content or "", end="", flush=True)
  - id: curl
    title: curl
    language: shell
    text: |
      curl http://{host}:{port}/v1/chat/completions -H "Authorization: Bearer $OPENAI_API_KEY" \
        --json '{"model": "{model_name}", "messages": [{"role": "user", "content": "Hello"}]}'
