apiVersion: anywhere/v1
kind: Stack
name: data-stack
version: 1.1.0
title: Data stack
summary: Spark with Kafka, Cassandra and S3 buckets.
category: compute
rank: 125
keywords: [kafka, cassandra, spark, s3, etl, analytics, streams, big data, pipeline, data lake]
license: Apache-2.0
maintainer: Anywhere
readme: |
  Everything a pipeline needs: events come in through Kafka, Spark processes them, and the results go to Cassandra for
  quick look-ups or to Iceberg tables in the object store. A PostgreSQL database holds the catalog of these tables.

  ## What is bound

  Spark is bound to all other members, and reads addresses and credentials from their Secrets; nobody copies a password.
  Bind a Spark job or a Spark stream to the same members, and it sees the same tables.

  ## Members are independent

  Each member is a separate service: it has its own page, is scaled and upgraded independently, and keeps running when another one
  fails. The stack installs them together and uninstalls them together.
plans:
  - {name: small, title: Small, summary: One server of each. For trying out and for development., recommended: true}
  - {name: standard, title: Standard, summary: Three servers where data is kept. For production.}
  - {name: large, title: Large, summary: Larger servers and more workers. For large data.}
members:
  - name: kafka
    package: kafka
    title: Kafka
  - name: cassandra
    package: cassandra
    title: Cassandra
  - name: object-store
    package: object-store
    title: Object store
  - name: catalog
    package: postgresql
    title: Table catalog
    optional: true
    plan: {large: standard}
  - name: spark
    package: spark
    title: Spark
    bindings:
      - {path: bindings.kafka, member: kafka}
      - {path: bindings.cassandra, member: cassandra}
      - {path: bindings.objectStore, member: object-store}
      - {path: bindings.database, member: catalog}
