apiVersion: v2
name: mlflow
description: MLflow tracking server and model registry on PostgreSQL and an object store, with a login.
type: application
version: 1.1.3
appVersion: "3.17.2"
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
