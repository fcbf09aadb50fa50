apiVersion: v2
name: registry
description: A container image registry with a login, from which the nodes of the cluster can pull.
type: application
version: 1.1.3
appVersion: "3.1.2"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: integration-delivery
  artifacthub.io/license: Apache-2.0
