apiVersion: v2
name: object-store
description: SeaweedFS, an S3-compatible object store, as one server or as several that replicate every object.
type: application
version: 2.7.0
appVersion: "4.55"
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: storage
  artifacthub.io/license: Apache-2.0
