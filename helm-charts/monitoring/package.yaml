apiVersion: anywhere/v1
title: Monitoring
summary: Prometheus metrics for all your services.
category: observability
rank: 130
keywords: [prometheus, monitoring, metrics, observability, graphs, history]
license: Apache-2.0
links:
  - {title: Website, url: "https://prometheus.io"}
  - {title: Documentation, url: "https://prometheus.io/docs"}
  - {title: Image, url: "https://quay.io/repository/prometheus/prometheus"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "0.1 cores, 1 GiB of memory, 20 GiB of disk. For about 150 pods and 30 days.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "0.5 cores, 4 GiB of memory, 50 GiB of disk. For about 600 pods and 30 days.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "2 cores, 16 GiB of memory, 200 GiB of disk. For about 2500 pods and 30 days.", values: plans/large.yaml}
requires: {kubernetes: ">=1.29.0-0", storage: true}
creates:
  - 1 StatefulSet with one pod, and its ServiceAccount
  - 1 volume with the history, which is retained when the service is uninstalled
  - 2 Services, one for queries and a headless one
  - 2 Secrets, one that records the version of the history and one for applications to bind to
  - 1 ConfigMap, 1 PodDisruptionBudget and up to 3 NetworkPolicies
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier version may not read the history that a later one has written.
    way: Stay with this version, or install the earlier one under another name and start a new history.
  - path: serverVersion
    rule: no-skip-major
    reason: Each major version reads the history of the one before.
    way: Upgrade one major version at a time.
  - path: persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Install with a smaller volume under another name and start a new history.
  - path: persistence.storageClass
    rule: no-change
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name and start a new history.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed service would not find its metrics history.
    way: Install under the other name and start a new history.
  - path: clusterDomain
    rule: no-change
    reason: Clients know the server by its current address.
    way: Install again with the other domain.
nodes:
  - {component: server, title: Prometheus, workload: "{fullname}", container: prometheus}
upgrades:
  - {path: serverVersion, from: "*", to: "*", how: restart, reason: No metrics are collected for about a minute.}
volumes:
  - {path: persistence.size, template: data}
costs:
  - {unit: cpu, path: resources.cpu}
  - {unit: memory, path: resources.memory}
  - {unit: disk, path: persistence.size}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe: [{endpoint: prometheus, path: /-/ready}]
binding: {secret: "{fullname}-binding", type: prometheus}
fullname: "{release}"
credentials: [uri, host, port]
endpoints:
  - {name: prometheus, service: "{fullname}", port: 9090, scope: inside, protocol: http}
pages:
  - {name: prometheus, title: Prometheus, endpoint: prometheus}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway, signIn: none}
snippets:
  - {id: port-forward, title: Port forward, language: shell, text: "kubectl -n {namespace} port-forward service/{service} 9090:9090"}
notes: >-
  Install it from a cluster's page, so that the portal finds it and it has the permissions it needs. Anyone who can query this
  Prometheus can read the metrics of every namespace, so only its own namespace and the portal can reach it, until it is shared
  under a domain.
failover:
  - {mode: none, summary: "Single replica: no metrics are collected while it restarts."}
