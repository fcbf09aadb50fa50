apiVersion: v2
name: webapp
description: A web application from an image, with workers, scheduled commands, bindings and scaling to zero.
type: application
version: 1.4.1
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
