apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- (.Files.Glob "files/*.py").AsConfig | nindent 2 }}
---
{{ include "common.clientService" (dict "context" . "name" "http" "port" 5000) }}
---
{{ include "common.disruptionBudget" (dict "context" .) }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (dict "context" . "port" "http" "number" 5000) }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "http")) }}
{{- end }}
{{- include "common.monitoring" (dict "context" .) }}
