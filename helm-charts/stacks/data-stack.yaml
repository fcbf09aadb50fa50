apiVersion: anywhere/v1
kind: Stack
name: data-stack
version: 1.0.3
title: Data stack
summary: Spark with Kafka, Cassandra and S3 buckets.
category: compute
keywords: [kafka, cassandra, spark, s3, etl, analytics, streams, big data, pipeline, data lake]
license: Apache-2.0
maintainer: Anywhere
readme: |
  Everything a pipeline needs: events come in through Kafka, Spark processes them, and the results go to Cassandra for
  quick look-ups or to the object store for later.

  ## What is bound

  Spark gets the names of three Secrets, one each of Kafka, Cassandra and the object store. Jobs read addresses and
  credentials from them; nobody copies a password.

  ## What it is not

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
  - name: spark
    package: spark
    title: Spark
    bindings:
      - {path: bindings.kafka, member: kafka}
      - {path: bindings.cassandra, member: cassandra}
      - {path: bindings.objectStore, member: object-store}
