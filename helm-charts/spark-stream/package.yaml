apiVersion: anywhere/v1
title: Spark stream
summary: Continuous stream processing with Spark.
category: compute
keywords: [spark, structured streaming, continuous, etl, iceberg]
license: Apache-2.0
links:
  - {title: Website, url: "https://spark.apache.org"}
  - {title: Documentation, url: "https://spark.apache.org/docs/latest/streaming/index.html"}
  - {title: Image, url: "https://hub.docker.com/r/apache/spark"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "One executor with one core and 1 GiB of memory, and 1.5 GiB for the driver.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Three executors, each with two cores and 6 GiB of memory.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Ten executors, each with eight cores and 32 GiB of memory.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  unsupported:
    - cluster: ipv6
      text: Its drivers and executors find each other by IPv4 addresses.
  downloads:
    - when: {path: connectors.source, equals: download}
      path: connectors.repository
      text: With bindings, each start fetches their connectors, and fails without them.
      lists: [charts/common/files/spark/connectors-4.1.txt, charts/common/files/spark/connectors-4.0.txt]
creates:
  - 1 StatefulSet, whose pod is the driver and creates the executor pods
  - 1 ServiceAccount, 1 Role and 1 RoleBinding, which let the driver create and delete pods in its namespace
  - 1 ConfigMap, 1 Service, 1 PodDisruptionBudget and 1 NetworkPolicy
nodes:
  - {component: driver, title: Driver, workload: "{fullname}", container: driver}
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: An earlier Spark may not read the checkpoints of a later one.
    way: Stay with this version, or install the earlier one under another name.
  - path: serverVersion
    rule: no-skip-major
    reason: Programs are built for one major version and run on the next at most.
    way: Upgrade to each major version in turn.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed stream would not find its checkpoints.
    way: Install under the other name.
upgrades:
  - path: serverVersion
    from: ">=4.0.0"
    to: ">=4.0.0"
    how: restart
    reason: The program restarts, and resumes from its checkpoints.
costs:
  - {unit: cpu, path: executors.resources.cpu, times: executors.number, when: {path: paused, equals: false}}
  - {unit: memory, path: executors.resources.memory, times: executors.number, when: {path: paused, equals: false}}
  - {unit: cpu, path: driver.resources.cpu, when: {path: paused, equals: false}}
  - {unit: memory, path: driver.resources.memory, when: {path: paused, equals: false}}
probe:
  - command: [python3, /etc/spark/settings/stream.py, ready]
    when: {path: paused, equals: false}
reports:
  - name: queries
    title: Streaming queries
    summary: The lag is the time since a query last caught up with its input. Only Kafka reports records.
    columns:
      - {title: Query}
      - {title: State}
      - {title: Lag in seconds, kind: number}
      - {title: Records behind, kind: number}
      - {title: Rows since the start, kind: number}
    command: [python3, /etc/spark/settings/stream.py, report]
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
fullname: "{release}"
ownLogins: true
carry:
  offsets: [bindings.kafka]
  unshared:
    - {bindings: [bindings.database, bindings.objectStore], reason: Its copy would write to the original's tables.}
    - {bindings: [bindings.objectStore], reason: The object store holds the original's checkpoints and results.}
  values:
    - {path: checkpoints.folder, reason: Its checkpoints belong to the original.}
    - {path: paused, set: true, reason: "It is paused, because it has no checkpoints and would process its input again. Set paused to false to start it."}
credentials: []
endpoints: []
snippets:
  - {id: log, title: Driver output, language: shell, text: "kubectl -n {namespace} logs -f -l app.kubernetes.io/instance={service},app.kubernetes.io/component=driver"}
  - id: kafka
    title: From a bound Kafka into a table
    language: python
    text: |
      login = {key.removeprefix("spark.bindings."): value for key, value in spark.conf.getAll.items() if key.startswith("spark.bindings.kafka.")}
      events = spark.readStream.format("kafka").options(**login, subscribe="NAME", startingOffsets="earliest").load()
      events.writeStream.queryName("NAME").trigger(processingTime="1 minute").toTable("NAME")
      spark.streams.awaitAnyTermination()
notes: >-
  Each query needs a name, under which its checkpoints are kept. The Metrics tab shows its lag.
failover:
  - {mode: none, summary: "One driver, without a standby. After a restart it resumes from its checkpoints."}
