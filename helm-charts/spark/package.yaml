apiVersion: anywhere/v1
title: Apache Spark
summary: Distributed SQL and data processing.
category: compute
rank: 120
keywords: [spark, sql, analytics, etl, dataframes, streaming, python, pyspark, big data, batch, data lake]
license: Apache-2.0
links:
  - {title: Website, url: "https://spark.apache.org"}
  - {title: Documentation, url: "https://spark.apache.org/docs/latest/spark-connect-overview.html"}
  - {title: Image, url: "https://hub.docker.com/r/apache/spark"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "One worker with two cores and 1.5 GiB of memory, and 1.5 GiB for the master and Spark Connect. For development.", values: plans/small.yaml, recommended: true}
  - {name: standard, title: Standard, summary: "Three workers, each with two cores and 6 GiB of memory. Tolerates the loss of one worker.", values: plans/standard.yaml}
  - {name: large, title: Large, summary: "Autoscales from three to ten workers, each with eight cores and 32 GiB of memory.", values: plans/large.yaml}
requires:
  kubernetes: ">=1.29.0-0"
  unsupported:
    - cluster: ipv6
      text: Its drivers and executors find each other by IPv4 addresses.
  storage: true
  downloads:
    - when: {path: connectors.source, equals: download}
      path: connectors.repository
      text: The connectors for bound services are downloaded at each start, which fails without them.
      lists: [charts/common/files/spark/connectors-4.1.txt, charts/common/files/spark/connectors-4.0.txt]
creates:
  - 1 StatefulSet with the master and its volume, which is retained when the service is uninstalled
  - 2 Deployments, one with the workers and one with Spark Connect, and 1 more with the history server if enabled
  - 4 Services, one for Spark Connect and one for its web UI, and 1 more for the history server
  - 2 Secrets, one with the internal secrets and one for applications to bind to
  - 1 ConfigMap, 2 PodDisruptionBudgets and 1 NetworkPolicy
  - 1 CronJob that maintains the tables, if a table catalog is bound
scaling:
  - component: worker
    title: Workers
    path: workers.replicas
    workload: "{fullname}-worker"
    minimum: 1
    maximum: 100
    out: free
    in: free
nodes:
  - component: worker
    title: Worker
    workload: "{fullname}-worker"
    container: spark
    role: {command: [python3, /etc/spark/settings/role.py, worker]}
  - component: master
    title: Master
    workload: "{fullname}-master"
    container: spark
    role: {command: [python3, /etc/spark/settings/role.py, master]}
  - component: connect
    title: Spark Connect
    workload: "{fullname}-connect"
    container: spark
    role: {command: [python3, /etc/spark/settings/role.py, connect]}
guards:
  - path: serverVersion
    rule: no-downgrade
    reason: Streaming checkpoints and logs written by a later Spark may not be readable by an earlier one.
    way: Stay with this version, or install the earlier one under another name.
  - path: serverVersion
    rule: no-skip-major
    reason: Programs are built for one major version and run on the next at most.
    way: Upgrade to each major version in turn.
  - path: master.persistence.size
    rule: no-decrease
    reason: A volume can grow but not shrink.
    way: Leave the size as it is, or install under another name.
  - path: master.persistence.storageClass
    rule: no-change
    reason: The storage class of an existing volume cannot be changed.
    way: Install with the other storage class under another name.
  - path: fullnameOverride
    rule: no-change
    reason: A renamed master would not find its state.
    way: Install under the other name.
  - path: clusterDomain
    rule: no-change
    reason: Clients connect to the current address of Spark Connect.
    way: Install again with the other domain.
upgrades:
  - path: serverVersion
    from: ">=4.0.0"
    to: ">=4.0.0"
    how: restart
    reason: Master, workers and Spark Connect must be of the same release series. They are upgraded together, which interrupts running jobs for about a minute.
    way: Upgrade when no long job is running. Spark Connect sessions end, and clients must open new ones.
volumes:
  - {path: master.persistence.size, template: data}
costs:
  - {unit: cpu, path: workers.resources.cpu, times: workers.replicas, when: {path: workers.autoscaling.enabled, equals: false}}
  - {unit: memory, path: workers.resources.memory, times: workers.replicas, when: {path: workers.autoscaling.enabled, equals: false}}
  - {unit: cpu, path: workers.resources.cpu, times: workers.autoscaling.minimum, when: {path: workers.autoscaling.enabled, equals: true}}
  - {unit: memory, path: workers.resources.memory, times: workers.autoscaling.minimum, when: {path: workers.autoscaling.enabled, equals: true}}
  - {unit: cpu, path: connect.resources.cpu}
  - {unit: memory, path: connect.resources.memory}
  - {unit: cpu, path: master.resources.cpu}
  - {unit: memory, path: master.resources.memory}
  - {unit: disk, path: master.persistence.size}
  - {unit: cpu, path: history.resources.cpu, when: {path: history.enabled, equals: true}}
  - {unit: memory, path: history.resources.memory, when: {path: history.enabled, equals: true}}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
binding: {secret: "{fullname}-binding", type: spark}
fullname: "{release}"
ownLogins: true
carry:
  unshared:
    - {bindings: [bindings.database, bindings.objectStore], reason: Its copy would write to the original's tables.}
credentials: [host, port, token, version]
endpoints:
  - {name: connect, service: "{fullname}-connect", port: 15002, scope: inside, protocol: tcp}
  - {name: pages of Spark Connect, service: "{fullname}-connect-pages", port: 4040, scope: inside, protocol: http}
  - {name: pages of the master, service: "{fullname}-master", port: 8080, scope: inside, protocol: http}
  - {name: pages of the history, service: "{fullname}-history", port: 18080, scope: inside, protocol: http}
pages:
  - {name: spark, title: Spark, endpoint: pages of the master}
  - {name: history, title: History server, endpoint: pages of the history, showIf: {path: history.enabled, equals: true}}
domain: {host: ingress.host, enabled: ingress.enabled, tls: ingress.tls, annotations: ingress.annotations, gateway: ingress.gateway, signIn: none}
clients:
  - name: python
    environment: {SPARK_REMOTE: "sc://{host}:{port}/;authorization=Bearer%20{token}"}
    install: Install Python, and then the client with pip install pyspark-client.
snippets:
  - id: python
    title: Python
    language: python
    text: |
      # pip install pyspark-client, of the series of the server; the entry "uri" of the binding Secret lies beside this file
      from pyspark.sql import SparkSession

      spark = SparkSession.builder.remote(open("./uri").read().strip()).getOrCreate()
      print(spark.range(1000).selectExpr("sum(id)").collect())
  - id: kafka
    title: Read from a bound Kafka
    language: python
    text: |
      login = {key.removeprefix("spark.bindings."): value for key, value in spark.conf.getAll.items() if key.startswith("spark.bindings.kafka.")}
      events = spark.read.format("kafka").options(**login, subscribe="NAME").load()
  - id: cassandra
    title: Write to a bound Cassandra
    language: python
    text: |
      frame.write.format("org.apache.spark.sql.cassandra").options(keyspace="NAME", table="NAME").mode("append").save()
  - id: object-store
    title: Write to a bound object store
    language: python
    text: |
      bucket = spark.conf.get("spark.bindings.object-store.bucket")
      frame.write.mode("overwrite").parquet(f"s3a://{bucket}/NAME")
  - id: binding
    title: In a pod
    language: yaml
    text: |
      env:
        - name: SPARK_REMOTE
          valueFrom: {secretKeyRef: {name: "{service}-binding", key: uri}}
notes: >-
  The token is sent unencrypted: use a tunnel for clients outside the cluster. Python functions run on the workers and need a client
  with the image's Python version; everything else does not.
failover:
  - {mode: none, summary: "One master, without a standby. No application starts while its pod restarts."}
