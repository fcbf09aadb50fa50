apiVersion: v2
name: jupyter
description: Single-user JupyterLab with a persistent volume and notebooks from a git repository or an archive.
type: application
version: 1.6.3
appVersion: "2026-11-10"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: ai-machine-learning
  artifacthub.io/license: BSD-3-Clause
