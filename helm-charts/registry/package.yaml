apiVersion: anywhere/v1
title: Image registry
summary: Private registry for container images.
category: developer-tools
keywords: [registry, docker, oci, container, images, distribution, builds]
license: Apache-2.0
links:
  - {title: Documentation, url: "https://distribution.github.io/distribution/"}
  - {title: Image, url: "https://hub.docker.com/_/registry"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "10 GiB of disk. For a few apps.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "100 GiB of disk, with metrics. For a team.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "500 GiB of disk, with metrics. For notebooks and models.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  storage: true
  unsupported:
    - cluster: ipv6
      when: {path: ingress.enabled, equals: false}
      text: Nodes cannot pull from its node port on 127.0.0.1.
      fix: Give it a domain with a certificate that the nodes trust.
    - cluster: openshift
      when: {path: ingress.enabled, equals: false}
      text: CRI-O does not pull from its node port, which has no TLS.
      fix: Give it a domain with a certificate that the nodes trust.
creates:
  - 1 StatefulSet with one pod
  - 1 volume with the images, which is retained when the service is uninstalled
  - 2 Services, one with a node port and a headless one
  - 2 Secrets, one with the password and one for builds to bind to
  - 1 ConfigMap, 1 PodDisruptionBudget, 1 NetworkPolicy and, if enabled, 1 Ingress
guards:
  - {path: serverVersion, rule: no-downgrade, reason: An earlier server may not read what a later one has stored., way: Install the earlier version under another name and copy the images.}
  - {path: serverVersion, rule: no-skip-major, reason: Only the next major version is known to read the stored images., way: Upgrade to each major version in turn.}
  - {path: persistence.size, rule: no-decrease, reason: A volume can grow but not shrink., way: Install with a smaller volume under another name and copy the images.}
  - {path: persistence.storageClass, rule: no-change, reason: The storage class of an existing volume cannot be changed., way: Install with the other storage class under another name and copy the images.}
  - {path: fullnameOverride, rule: no-change, reason: A renamed service would not find its images., way: Install under the other name and copy the images.}
  - {path: clusterDomain, rule: no-change, reason: Clients connect to the registry's current address., way: Install again with the other domain.}
nodes:
  - {component: server, title: Registry, workload: "{fullname}", container: registry}
upgrades:
  - {path: serverVersion, from: "*", to: "*", how: restart, reason: Running apps are not affected; pulls wait until the registry is back.}
volumes:
  - {path: persistence.size, template: data}
costs:
  - {unit: cpu, path: resources.cpu}
  - {unit: memory, path: resources.memory}
  - {unit: disk, path: persistence.size}
procedures:
  - name: repair
    title: Collect garbage
    summary: Frees the space of deleted images now.
    danger: A build that pushes its image meanwhile fails. Pulls are interrupted twice, for a moment.
    steps:
      - {title: Collect garbage, pods: one, component: server, container: registry, command: [sh, /etc/anywhere/collect.sh], timeoutSeconds: 7200}
carry:
  values:
    - {path: pullFrom, reason: The domain for pulls stays with the original.}
volumeBackups:
  - count: {unit: images, command: [sh, -c, "find /data -path '*/_manifests/revisions/*' -name link | wc -l"]}
failover:
  - {mode: none, summary: "Single replica. Running apps do not need it, but a new pod may."}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
probe: [{endpoint: registry, path: /v2/, accept: [401]}]
binding: {secret: "{fullname}-binding", type: registry}
fullname: "{release}"
credentials: [username, password]
endpoints:
  - {name: registry, service: "{fullname}", port: 5000, scope: inside, protocol: http}
pages: []
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway}
snippets:
  - id: docker
    title: Docker
    language: shell
    for: machine
    text: |
      docker login {host}:{port} --username {username}
      docker push {host}:{port}/shop:1.0
  - {id: curl, title: List the repositories, language: shell, text: "curl --user {username} http://{host}:{port}/v2/_catalog"}
notes: >-
  Builds on this cluster use it unless the organization has a registry of its own. Its node port is plain HTTP with a login;
  keep the node ports of the cluster closed to the internet.
