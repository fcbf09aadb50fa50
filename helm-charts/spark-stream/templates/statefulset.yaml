{{- include "stream.refuse" . -}}
{{- $part := dict "context" . "component" "driver" -}}
# A StatefulSet starts no pod before the former one is gone, so two drivers never share a checkpoint.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  replicas: {{ ternary 0 1 .Values.paused }}
  serviceName: {{ include "common.headless" $part }}
  # A corrected program replaces a pod that is not ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/configuration: {{ (include (print .Template.BasePath "/configuration.yaml") . | fromYaml).data | toJson | include "common.checksum" }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9090) | nindent 8 }}
    spec:
      serviceAccountName: {{ include "common.fullname" . }}
      {{- include "common.pod" (dict "context" . "uid" 185) | replace "automountServiceAccountToken: false" "automountServiceAccountToken: true" | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      {{- include "stream.pod" . | nindent 6 }}
---
{{ include "common.disruptionBudget" $part }}
---
{{ include "common.headlessService" (merge (dict "ports" (dict "metrics" 9090)) $part) }}
{{- include "common.monitoring" (dict "context" .) }}
