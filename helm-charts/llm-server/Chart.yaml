apiVersion: v2
name: llm-server
description: A language model behind an OpenAI-compatible endpoint, by llama.cpp on CPUs or vLLM on GPUs.
type: application
version: 1.1.4
appVersion: b12124
kubeVersion: ">=1.29.0-0"
dependencies:
  - name: common
    version: 1.0.0
    repository: file://../common
maintainers:
  - name: Anywhere
annotations:
  artifacthub.io/category: ai-machine-learning
  artifacthub.io/license: MIT
