apiVersion: anywhere/v1
title: Spark job
summary: Spark batch jobs, run once or on a schedule.
category: compute
keywords: [spark, job, batch, etl, python, pyspark, analytics, big data]
license: Apache-2.0
links:
  - {title: Website, url: "https://spark.apache.org"}
  - {title: Documentation, url: "https://spark.apache.org/docs/latest/running-on-kubernetes.html"}
  - {title: Image, url: "https://hub.docker.com/r/apache/spark"}
maintainer: Anywhere
plans:
  - {name: small, title: Small, summary: "One executor with one core and 1 GiB of memory, and 1 GiB for the driver.", values: plans/small.yaml, recommended: true}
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
  - 1 CronJob, which is suspended while there is no schedule
  - 1 Job for each run, whose pod is the driver and creates the executor pods
  - 1 ServiceAccount, 1 Role and 1 RoleBinding, which let the driver create and delete pods in its namespace
  - 1 ConfigMap and 1 NetworkPolicy
guards:
  - path: fullnameOverride
    rule: no-change
    reason: Renaming it would create a different job.
    way: Install under the other name.
upgrades:
  - path: serverVersion
    from: ">=4.0.0"
    to: ">=4.0.0"
    how: restart
    reason: The program runs again with the new version.
costs:
  - {unit: cpu, path: executors.resources.cpu, times: executors.number}
  - {unit: memory, path: executors.resources.memory, times: executors.number}
  - {unit: cpu, path: driver.resources.cpu}
  - {unit: memory, path: driver.resources.memory}
runs: {cron: schedule.cron, timeZone: schedule.timeZone}
monitoring: {alerts: monitoring/alerts.yaml, dashboard: monitoring/dashboard.yaml}
fullname: "{release}"
ownLogins: true
carry:
  unshared:
    - {bindings: [bindings.database, bindings.objectStore], reason: Its copy would write to the original's tables.}
credentials: []
endpoints: []
snippets:
  - {id: log, title: Driver output, language: shell, text: "kubectl -n {namespace} logs -f -l app.kubernetes.io/instance={service},app.kubernetes.io/component=driver"}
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
notes: >-
  To run the program again, choose Run now on the Runs tab. A job without a schedule also runs again when you change what it runs.
