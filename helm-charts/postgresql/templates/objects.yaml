{{- $primary := dict "statefulset.kubernetes.io/pod-name" (printf "%s-0" (include "common.fullname" .)) -}}
{{- $inner := list "postgresql" -}}
{{- if include "postgresql.hasPatroni" . -}}
{{- $primary = dict "anywhere/role" "primary" -}}
{{- $inner = append $inner "patroni" -}}
{{- end -}}
{{ include "common.clientService" (dict "context" . "name" "postgresql" "port" 5432 "selector" $primary) }}
---
{{ include "common.clientService" (dict "context" . "name" "postgresql" "port" 5432 "suffix" "read" "service" dict) }}
---
{{ include "common.headlessService" (dict "context" . "ports" (dict "postgresql" 5432)) }}
---
{{ include "common.disruptionBudget" (dict "context" .) }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "postgresql") "inner" $inner) }}
{{- end }}
{{- include "common.monitoring" (dict "context" .) }}
