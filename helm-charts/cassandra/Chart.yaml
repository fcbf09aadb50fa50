apiVersion: v2
name: cassandra
description: Apache Cassandra, the wide column store, as one server or a ring with three replicas of every row.
type: application
version: 1.11.1
appVersion: "5.0.9"
kubeVersion: ">=1.29.0-0"
dependencies:
  - {name: common, version: 1.0.0, repository: file://../common}
  - {name: kit, version: 1.0.0, repository: file://../kit}
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
