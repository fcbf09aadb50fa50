apiVersion: v2
name: job
description: A program from an image, run once or on a schedule, on one worker or several.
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
  artifacthub.io/category: ai-machine-learning
  artifacthub.io/license: Apache-2.0
