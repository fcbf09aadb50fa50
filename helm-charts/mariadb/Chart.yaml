apiVersion: v2
name: mariadb
description: MariaDB, the relational database that speaks MySQL's protocol, as one server or a Galera cluster with one writer.
type: application
version: 1.1.0
appVersion: "11.8.10"
kubeVersion: ">=1.29.0-0"
dependencies:
  - {name: common, version: 1.0.0, repository: "file://../common"}
  - {name: kit, version: 1.0.0, repository: "file://../kit"}
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: GPL-2.0-only
