apiVersion: v2
name: spark-stream
description: An Apache Spark streaming program that runs continuously, with checkpoints in an object store.
type: application
version: 1.0.1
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
