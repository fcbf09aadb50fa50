apiVersion: anywhere/v1
title: MLflow
summary: Experiment tracking and model registry.
category: machine-learning
rank: 100
keywords: [mlflow, experiments, tracking, model registry, machine learning, ml, ai, mlops]
license: Apache-2.0
links:
  - {title: Website, url: "https://mlflow.org"}
  - {title: Documentation, url: "https://mlflow.org/docs/latest/"}
  - {title: Image, url: "https://github.com/mlflow/mlflow/pkgs/container/mlflow"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "0.1 cores and 768 MiB of memory. For evaluation.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "0.5 cores and 2 GiB of memory. For a team.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "One core and 4 GiB of memory. For many runs and large models.", values: plans/large.yaml}
requires: {kubernetes: ">=1.29.0-0"}
creates:
  - 1 Deployment with one pod, and no volume
  - 1 Service
  - 2 Secrets, one with the password and one for applications to bind to
  - 1 ConfigMap, 1 PodDisruptionBudget, 1 NetworkPolicy and, if enabled, 1 Ingress
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier version cannot read a database that a later one has migrated.
    way: Restore a backup of the database from before the upgrade, and bind a new service to it.
  - path: serverVersion
    rule: no-skip-major
    reason: The database is migrated by one major version at a time.
    way: Upgrade to each major version in turn.
  - path: fullnameOverride
    rule: no-change
    reason: Clients know the server by its current address.
    way: Install under the other name with the same bindings.
  - path: clusterDomain
    rule: no-change
    reason: Clients know the server by its current address.
    way: Install again with the other domain.
nodes:
  - {component: server, title: Server, workload: "{fullname}", container: mlflow}
upgrades:
  - {path: serverVersion, from: "*", to: "*", how: restart, reason: The server stops and migrates its database. Back the database up first.}
costs:
  - {unit: cpu, path: resources.cpu}
  - {unit: memory, path: resources.memory}
modelRegistry: {component: server, command: [python, -W, ignore, /etc/anywhere/registry.py]}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe: [{endpoint: tracking, path: /health}]
binding: {secret: "{fullname}-binding", type: mlflow}
fullname: "{release}"
credentials: [uri, username, password, basic-token]
endpoints:
  - {name: tracking, service: "{fullname}", port: 5000, scope: inside, protocol: http}
pages:
  - {name: mlflow, title: MLflow, endpoint: tracking, signIn: {header: Authorization, value: "Basic {basic-token}"}}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
clients:
  - name: mlflow
    environment: {MLFLOW_TRACKING_URI: "http://{host}:{port}", MLFLOW_TRACKING_USERNAME: "{username}", MLFLOW_TRACKING_PASSWORD: "{password}"}
    install: Install it with pip install mlflow.
snippets:
  - id: python
    title: Python
    language: python
    text: |
      # pip install mlflow; the login is in MLFLOW_TRACKING_USERNAME and MLFLOW_TRACKING_PASSWORD.
      import mlflow

      mlflow.set_tracking_uri("http://{host}:{port}")
      with mlflow.start_run():
          mlflow.log_metric("rmse", 0.88)
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 5000:5000"}
notes: >-
  The server keeps no data of its own: back up the database and the object store that it is bound to.
