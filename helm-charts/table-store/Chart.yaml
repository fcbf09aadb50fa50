apiVersion: v2
name: table-store
description: Tables with the DynamoDB API, stored in PostgreSQL. ExtendDB.
type: application
version: 1.1.3
appVersion: "1.0.0"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: database
  artifacthub.io/license: Apache-2.0
