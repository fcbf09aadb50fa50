apiVersion: v2
name: kafka
description: Apache Kafka, the event log, with one broker or three that replicate each other. No ZooKeeper.
type: application
version: 1.15.0
appVersion: "4.3.2"
kubeVersion: ">=1.29.0-0"
dependencies:
  - {name: common, version: 1.0.0, repository: file://../common}
  - {name: kit, version: 1.0.0, repository: file://../kit}
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: streaming-messaging
  artifacthub.io/license: Apache-2.0
