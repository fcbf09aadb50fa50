apiVersion: v2
name: model-server
description: Versions of a machine-learning model side by side under one endpoint, with a share of the requests for each. KServe or MLServer.
type: application
version: 1.5.3
appVersion: "1.7.1"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: ai-machine-learning
  artifacthub.io/license: Apache-2.0
