apiVersion: anywhere/v1
title: Model server
summary: Model inference with canary deployments.
category: machine-learning
rank: 80
keywords: [model, inference, machine learning, ml, ai, kserve, mlserver, mlflow, onnx, tensorflow, drift, scikit-learn, xgboost, lightgbm, canary, serving]
license: Apache-2.0
links:
  - {title: KServe, url: "https://github.com/kserve/kserve/tree/master/python/kserve"}
  - {title: MLServer, url: "https://mlserver.readthedocs.io"}
  - {title: Protocol, url: "https://github.com/open-inference/open-inference-protocol"}
  - {title: Image, url: "https://hub.docker.com/r/seldonio/mlserver"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "One replica of each version, 0.1 cores and 512 MiB of memory each. For evaluation.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Two replicas of each version with 1 GiB of memory, two routers. Tolerates the loss of one pod.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Autoscales from two to ten replicas per version, four cores and 8 GiB each.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  downloads:
    - path: pip.index
      text: An MLflow model without an image fetches KServe, its own requirements and their dependencies at each start.
      lists: [files/install.sh]
  unsupported:
    - cluster: ipv6
      text: Its router listens only on IPv4.
creates:
  - 1 Deployment with the router, and 1 for each version of the model
  - 1 Service for clients, and 2 for each version
  - Secrets with the API key and for applications to bind to, and 1 ConfigMap
  - PodDisruptionBudgets, NetworkPolicies and, if enabled, autoscalers and 1 Ingress
scaling:
  - {component: server, title: Routers, path: router.replicas, minimum: 1, maximum: 20, out: free, in: free}
  - component: version
    title: Replicas per version
    path: replicas
    minimum: 1
    maximum: 100
    out: free
    in: free
    when: {path: autoscaling.enabled, equals: false}
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: Models that were saved with the libraries of a later server may not load in an earlier one.
    way: In the list of versions, give a model version its own image with the earlier server, and move its share of the requests there.
  - path: serverVersion
    rule: no-skip-major
    reason: Models are built for the libraries of one server version and work with those of the next at most.
    way: Upgrade to each major version in turn.
  - path: modelName
    rule: no-change
    reason: Clients request the model by its current name.
    way: Install the other name as a service of its own.
  - path: fullnameOverride
    rule: no-change
    reason: Clients know the endpoint by its current address.
    way: Install under the other name and move the clients.
  - path: clusterDomain
    rule: no-change
    reason: Clients know the endpoint by its current address.
    way: Install again with the other domain.
nodes:
  - {component: server, title: Router, workload: "{fullname}", container: nginx}
upgrades:
  - {path: serverVersion, from: "*", to: "*", how: rolling, reason: The pods of each model version are replaced one at a time. The server's libraries must be compatible with those the model was built with.}
costs:
  - {unit: cpu, per: models, own: cpu, path: resources.cpu, times: replicas, when: {path: autoscaling.enabled, equals: false}}
  - {unit: memory, per: models, own: memory, path: resources.memory, times: replicas, when: {path: autoscaling.enabled, equals: false}}
  - {unit: cpu, per: models, own: cpu, path: resources.cpu, times: autoscaling.minimum, when: [{path: autoscaling.enabled, equals: true}, {path: replicas, above: 0}]}
  - {unit: memory, per: models, own: memory, path: resources.memory, times: autoscaling.minimum, when: [{path: autoscaling.enabled, equals: true}, {path: replicas, above: 0}]}
  - {unit: cpu, path: router.resources.cpu, times: router.replicas}
  - {unit: memory, path: router.resources.memory, times: router.replicas}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
promotion:
  pods: $release-version-$version-[a-z0-9]+-[a-z0-9]+
  protected: [image, pip, router.image, global.imageRegistry]
  build: {image: "docker.io/library/python:{python}", script: files/install.sh}
  example: {workload: $release-version-$version, command: [cat, /tmp/example.json]}
  series:
    requests: rest_server_requests_total{$pods, method="POST"}
    failures: rest_server_requests_total{$pods, method="POST", status_code!~"2.."}
    seconds: rest_server_request_duration_seconds_sum{$pods, method="POST"}
    training: avg by (kind, feature, bin, range) (model_training_share{$pods})
    current: avg by (kind, feature, bin) (model_window_share{$pods})
    score: max by (kind, feature) (model_drift_psi{$pods})
    drifting: max by (kind, feature) (model_drift_windows{$pods}) >= 2 and on () sum(rate(model_rows_total{$pods}[15m])) > 0
probe:
  # Without a model, or until the gate lets a version through, it is installed but cannot answer.
  - {endpoint: endpoint, path: "/v2/models/{values.modelName}/ready", required: false, when: {path: models, equals: []}}
  - {endpoint: endpoint, path: "/v2/models/{values.modelName}/ready", when: {path: promotion.model, equals: ""}}
  - {endpoint: endpoint, path: "/v2/models/{values.modelName}/ready", required: false}
binding: {secret: "{fullname}-binding", type: model}
fullname: "{release}"
credentials: [uri, host, port, protocol, model-name, api-key]
endpoints:
  - {name: endpoint, service: "{fullname}", port: 8080, scope: inside, protocol: http}
pages:
  - {name: docs, title: API documentation, endpoint: endpoint, path: /v2/docs, signIn: {header: Authorization, value: "Bearer {api-key}"}}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - id: curl
    title: curl
    language: shell
    when: &open {path: auth.enabled, equals: false}
    text: |
      curl http://{host}:{port}/v2/models/{model_name}/infer -H 'Content-Type: application/json' \
        -d {example}
  - id: curl-key
    title: curl
    language: shell
    when: &keyed {path: auth.enabled, equals: true}
    text: |
      echo "Authorization: Bearer ${MODEL_API_KEY:?Set it to the API key}" |
        curl http://{host}:{port}/v2/models/{model_name}/infer -H @- -H 'Content-Type: application/json' \
        -d {example}
  - id: python
    title: Python
    language: python
    when: *open
    text: |
      # pip install requests
      import requests

      body = {example}
      print(requests.post("http://{host}:{port}/v2/models/{model_name}/infer", json=body, timeout=60).json())
  - id: python-key
    title: Python
    language: python
    when: *keyed
    text: |
      # pip install requests, and set MODEL_API_KEY to the API key
      import os

      import requests

      body = {example}
      headers = {"Authorization": "Bearer " + os.environ["MODEL_API_KEY"]}
      print(requests.post("http://{host}:{port}/v2/models/{model_name}/infer", json=body, headers=headers, timeout=60).json())
  - {id: inputs, title: List the inputs, language: shell, when: *open, text: "curl http://{host}:{port}/v2/models/{model_name}"}
  - id: inputs-key
    title: List the inputs
    language: shell
    when: *keyed
    text: |
      echo "Authorization: Bearer ${MODEL_API_KEY:?Set it to the API key}" |
        curl http://{host}:{port}/v2/models/{model_name} -H @-
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 8080:8080"}
notes: >-
  Scaling the replicas per version affects only versions that do not set their own replicas in the form's list of versions. The pods
  shown are the routers: version names are user-defined, so the package cannot list their pods. Changing the weights replaces only
  the routers, and a router accepts requests only once every version with a weight responds. The size is per version: each
  additional version needs the same again.
