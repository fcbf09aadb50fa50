{{- range .Values.workers }}
{{- $part := dict "context" $ "component" (printf "worker-%s" .name) }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  replicas: {{ .replicas }}
  # A worker has no probe: the old pod stays until the new one has lasted a moment.
  minReadySeconds: 5
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 25%}
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        {{- include "webapp.checksums" $ | nindent 8 }}
    spec:
      {{- include "common.spread" $part | nindent 6 }}
      {{- include "webapp.pod" (merge (dict "context" $) .) | nindent 6 }}
---
{{ include "common.disruptionBudget" $part }}
{{- if $.Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" $part }}
{{- end }}
{{- end }}
