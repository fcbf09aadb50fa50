apiVersion: v2
name: nats
description: NATS with JetStream, for messages, streams and key-value buckets, as one server or three.
type: application
version: 1.1.0
appVersion: "2.15.3"
kubeVersion: ">=1.29.0-0"
dependencies:
  - {name: common, version: 1.0.0, repository: file://../common}
  - {name: kit, version: 1.0.0, repository: file://../kit}
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: streaming-messaging
  artifacthub.io/license: Apache-2.0
