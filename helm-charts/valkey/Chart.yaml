apiVersion: v2
name: valkey
description: Valkey, the Redis-compatible in-memory store, as one persistent server, or as a primary with replicas and sentinels.
type: application
version: 1.10.0
appVersion: "9.1.4"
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
