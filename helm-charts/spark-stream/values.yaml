# A Spark stream: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.1.4"         # of the driver and of its executors

main:
  text: |                      # a Python program; not used when there is a file
    from pyspark.sql import SparkSession

    spark = SparkSession.builder.getOrCreate()
    numbers = spark.readStream.format("rate").load()
    numbers.writeStream.queryName("numbers").trigger(processingTime="10 seconds").format("console").start()
    spark.streams.awaitAnyTermination()
  file: ""                     # s3a://BUCKET/report.py, or local:///opt/report.jar in the image
  class: ""                    # of a jar: the class that has main

arguments: []                  # visible to anyone who can read pods: no secrets
paused: false                  # true: no driver runs
maxLagSeconds: 300             # it is not ready while a query has not caught up with its input for longer

checkpoints:
  folder: ""                   # in the bound object store; empty: checkpoints/NAMESPACE/NAME

driver:
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 1536Mi

executors:
  number: 1
  cores: 1                     # tasks that an executor runs at once
  resources:
    cpu: 250m
    cpuLimit: ""
    memory: 1Gi
  scratch: 4Gi                 # disk for what does not fit in memory

bindings:                      # names of the binding Secrets of services in the same namespace
  kafka: ""
  cassandra: ""
  objectStore: ""              # required, for the checkpoints
  database: ""                 # a PostgreSQL, for the catalog of Iceberg tables in the object store

connectors:                    # the jars that bound services need, which the official image does not have
  source: download             # download: at each start, checked by their digests. image: the image has them.
  repository: https://repo1.maven.org/maven2

settings:
  extra: {}                    # additional settings of Spark, name: value

metrics:
  enabled: true
  operator: false

networkPolicy:
  enabled: true

image:
  registry: docker.io
  repository: apache/spark
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent

nodeSelector: {}
tolerations: []
terminationGracePeriodSeconds: 60
fullnameOverride: ""
global:
  imageRegistry: ""
  imagePullSecrets: []
  openshift: false             # true: the platform assigns user IDs
