apiVersion: v2
name: kit
description: Makes a managed server from a short description. A chart that uses it also depends on common.
type: library
version: 1.0.0
kubeVersion: ">=1.29.0-0"
