apiVersion: v2
name: spark-job
description: An Apache Spark program, run once or on a schedule, with executors that exist only for each run.
type: application
version: 1.2.1
appVersion: "4.1.4"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: streaming-messaging
  artifacthub.io/license: Apache-2.0
