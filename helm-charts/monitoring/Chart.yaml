apiVersion: v2
name: monitoring
description: Prometheus for one cluster, with the history of every service's CPU, memory, disk and application metrics.
type: application
version: 1.4.2
appVersion: "v3.13.5"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: monitoring-logging
  artifacthub.io/license: Apache-2.0
