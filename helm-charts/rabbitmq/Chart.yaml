apiVersion: v2
name: rabbitmq
description: RabbitMQ, the message broker, as one server or a cluster with quorum queues.
type: application
version: 1.1.0
appVersion: "4.3.8"
kubeVersion: ">=1.29.0-0"
dependencies:
  - {name: common, version: 1.0.0, repository: file://../common}
  - {name: kit, version: 1.0.0, repository: file://../kit}
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: streaming-messaging
  artifacthub.io/license: MPL-2.0
