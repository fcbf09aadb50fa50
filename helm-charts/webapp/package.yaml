apiVersion: anywhere/v1
title: Web app
summary: Deploy your app from git or an image.
category: web
rank: 20
keywords: [app, paas, deploy, git, heroku, serverless, django, node, dockerfile, website, api]
license: Apache-2.0
links:
  - {title: The twelve-factor app, url: "https://12factor.net"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "One pod with 0.1 cores and 512 MiB of memory.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Two pods with 0.5 cores and 1 GiB of memory each, and request metrics.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Autoscales from 3 to 10 pods, with one core and 2 GiB of memory each, and request metrics.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: false
  unsupported:
    - cluster: ipv6
      when: {path: sleep.enabled, equals: true}
      text: The router that wakes it listens only on IPv4.
      fix: Turn sleep.enabled off.
    - cluster: ipv6
      when: {path: metrics.enabled, equals: true}
      text: The router that counts its requests listens only on IPv4.
      fix: Turn metrics.enabled off.
creates:
  - 1 Deployment for the web process and 1 for each worker, each with a PodDisruptionBudget and a NetworkPolicy
  - 1 CronJob for each scheduled command, and 1 Job while the release command runs
  - 2 Services and, if enabled, 1 Ingress and 1 HorizontalPodAutoscaler
  - 2 Secrets, one with the app's secrets and one for applications to bind to, and a third for configuration files
  - If enabled, 1 volume, which is retained when the service is uninstalled
  - With metrics or scale to zero, 1 Deployment of routers, whose Role reads the app's endpoints and may scale it
build: {}
oneOff: true
runs: {commands: cron}
scaling:
  - {component: server, title: Replicas, path: replicas, minimum: 1, maximum: 100, out: free, in: free, when: {path: autoscaling.enabled, equals: false}}
guards:
  - {path: fullnameOverride, rule: no-change, reason: Clients connect to the app's current address., way: Install under the other name and move the clients.}
  - {path: clusterDomain, rule: no-change, reason: Clients connect to the app's current address., way: Install again with the other domain.}
  - {path: persistence.size, rule: no-decrease, when: {path: persistence.enabled, equals: true}, reason: A volume can grow but not shrink., way: Install with a smaller volume under another name and copy the files.}
  - {path: persistence.storageClass, rule: no-change, when: {path: persistence.enabled, equals: true}, reason: The storage class of an existing volume cannot be changed., way: Install with the other storage class under another name and copy the files.}
volumes:
  - {path: persistence.size, template: data}
nodes:
  - {component: server, title: Web process, workload: "{fullname}", container: web}
costs:
  - {unit: cpu, path: resources.cpu, times: replicas, when: {path: autoscaling.enabled, equals: false}}
  - {unit: memory, path: resources.memory, times: replicas, when: {path: autoscaling.enabled, equals: false}}
  - {unit: cpu, path: resources.cpu, times: autoscaling.minimum, when: {path: autoscaling.enabled, equals: true}}
  - {unit: memory, path: resources.memory, times: autoscaling.minimum, when: {path: autoscaling.enabled, equals: true}}
  - {unit: disk, path: persistence.size, when: {path: persistence.enabled, equals: true}}
  - {unit: cpu, per: workers, path: resources.cpu, times: replicas}
  - {unit: memory, per: workers, path: resources.memory, times: replicas}
  - {unit: cpu, path: router.resources.cpu, times: router.replicas, when: {path: sleep.enabled, equals: true}}
  - {unit: memory, path: router.resources.memory, times: router.replicas, when: {path: sleep.enabled, equals: true}}
  - {unit: cpu, path: activator.resources.cpu, times: router.replicas, when: {path: sleep.enabled, equals: true}}
  - {unit: memory, path: activator.resources.memory, times: router.replicas, when: {path: sleep.enabled, equals: true}}
  - {unit: cpu, path: router.resources.cpu, times: router.replicas, when: [{path: sleep.enabled, equals: false}, {path: metrics.enabled, equals: true}]}
  - {unit: memory, path: router.resources.memory, times: router.replicas, when: [{path: sleep.enabled, equals: false}, {path: metrics.enabled, equals: true}]}
  - {unit: cpu, path: activator.resources.cpu, times: router.replicas, when: [{path: sleep.enabled, equals: false}, {path: metrics.enabled, equals: true}]}
  - {unit: memory, path: activator.resources.memory, times: router.replicas, when: [{path: sleep.enabled, equals: false}, {path: metrics.enabled, equals: true}]}
failover:
  - {when: [{path: autoscaling.enabled, equals: false}, {path: replicas, above: 1}], mode: automatic, summary: The other pods take the requests.}
  - {when: [{path: autoscaling.enabled, equals: true}, {path: autoscaling.minimum, above: 1}], mode: automatic, summary: The other pods take the requests.}
  - {when: {path: autoscaling.enabled, equals: true}, mode: none, summary: At low load there is a single replica.}
  - {mode: none, summary: "Single replica: a crash causes downtime.", fix: scale}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe:
  - {endpoint: http, host: "{values.ingress.host}", accept: [401, 403, 404], required: false, when: {path: health.path, equals: ""}}
  - {endpoint: http, host: "{values.ingress.host}", path: "{values.health.path}"}
binding: {secret: "{fullname}-binding", type: http}
ownLogins: true
fullname: "{release}"
credentials: [uri]
endpoints:
  - {name: http, service: "{fullname}", port: 80, scope: inside, protocol: http}
pages:
  - {name: app, title: App, endpoint: http}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - {id: curl, title: curl, language: shell, text: "curl http://{host}:{port}/"}
notes: >-
  Files that an app writes outside its volume are lost when its pod stops. Keep data there, or in a bound database or object store.
