# A Spark job: every value, with its default. The defaults are those of the small plan.

serverVersion: "4.1.4"         # of the driver and of its executors

main:
  text: |                      # a Python program; not used when there is a file
    from pyspark.sql import SparkSession

    spark = SparkSession.builder.getOrCreate()
    print("The sum is", spark.range(1_000_000).selectExpr("sum(id)").first()[0])
  file: ""                     # s3a://BUCKET/report.py, or local:///opt/report.jar in the image
  class: ""                    # of a jar: the class that has main

arguments: []                  # visible to anyone who can read pods: no secrets
run: 1                         # change it to run the same job again

schedule:
  cron: ""                     # such as "0 3 * * *"; empty: none
  timeZone: UTC
runOnChange: auto              # run at install and after a change: always, never, or auto: unless there is a schedule

retries: 2                     # when the program fails; a pod that is evicted does not count
timeoutSeconds: 0              # 0: no limit
keepSeconds: 0                 # how long the job and its log stay after the end; 0: until the release is uninstalled

driver:
  resources:
    cpu: 100m
    cpuLimit: ""
    memory: 1Gi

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
  objectStore: ""
  database: ""                 # a PostgreSQL, for the catalog of Iceberg tables in the object store

connectors:                    # the jars that bound services need, which the official image does not have
  source: download             # download: at each start, checked by their digests. image: the image has them.
  repository: https://repo1.maven.org/maven2

history:
  folder: ""                   # in the bound object store, such as spark-events/analytics; empty: no event log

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
