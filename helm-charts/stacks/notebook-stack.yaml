apiVersion: anywhere/v1
kind: Stack
name: notebook-stack
version: 1.2.0
title: Notebook stack
summary: Notebooks with Spark and an object store.
category: machine-learning
keywords: [jupyter, spark, s3, notebook, python, pyspark, analytics, data science, big data, ml, ai]
license: Apache-2.0
maintainer: Anywhere
readme: |
  An environment for exploring data: open a notebook, use Spark from it, and keep data and results in the object store.
  Tables made by `saveAsTable` are Iceberg tables there, with their catalog in a PostgreSQL database.

  ## What is bound

  Spark is bound to the object store, and the notebook to both: a new notebook finds the address of Spark and the
  credentials of the object store in its environment. Its image includes the Spark client, so a first cell needs no more than
  `SparkSession.builder.getOrCreate()`.

  Spark runs in the notebook's image, so functions written in Python (`udf`, `pandas_udf`) find the same Python and the same
  packages on the workers. Change the image of both together.

  ## Members are independent

  Each member is a separate service: it has its own page, is scaled and upgraded independently, and keeps running when another one
  fails. The stack installs them together and uninstalls them together.
plans:
  - {name: small, title: Small, summary: One of each. For one person., recommended: true}
  - {name: standard, title: Standard, summary: More memory and more Spark workers. For a group.}
  - {name: large, title: Large, summary: Larger servers and more workers. For large data.}
members:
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
    values:
      serverVersion: 4.1.2
      image: {registry: quay.io, repository: jupyter/pyspark-notebook, tag: spark-4.1.2, user: 1000}
    bindings:
      - {path: bindings.objectStore, member: object-store}
      - {path: bindings.database, member: catalog}
  - name: jupyter
    package: jupyter
    title: Jupyter
    values: {image: {repository: jupyter/pyspark-notebook, tag: spark-4.1.2}}
    bindings:
      - {path: bindings.spark, member: spark}
      - {path: bindings.objectStore, member: object-store}
