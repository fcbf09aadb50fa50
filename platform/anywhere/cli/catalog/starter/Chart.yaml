apiVersion: v2
name: STARTER
description: A key-value server, until you replace it with yours.
type: application
version: 0.1.0
kubeVersion: ">=1.29.0-0"
dependencies:                  # both are in charts/
  - {name: common, version: 1.0.0}
  - {name: kit, version: 1.0.0}
