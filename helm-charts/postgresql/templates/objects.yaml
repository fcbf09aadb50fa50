{{- $primary := dict "statefulset.kubernetes.io/pod-name" (printf "%s-0" (include "common.fullname" .)) -}}
{{- $inner := list "postgresql" -}}
{{- if include "postgresql.hasPatroni" . -}}
{{- $primary = dict "anywhere/role" "primary" -}}
{{- $inner = append $inner "patroni" -}}
{{- end -}}
{{- $ports := list (dict "name" "postgresql" "port" 5432) -}}
{{- if .Values.pooler.enabled }}{{ $ports = append $ports (dict "name" "pooler" "port" 6432) }}{{ end -}}
{{ include "common.clientService" (dict "context" . "ports" $ports "selector" $primary) }}
---
{{ include "common.clientService" (dict "context" . "ports" $ports "suffix" "read" "service" dict) }}
---
{{ include "common.headlessService" (dict "context" . "ports" (dict "postgresql" 5432)) }}
---
{{ include "common.disruptionBudget" (dict "context" .) }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (.Values.pooler.enabled | ternary (list "postgresql" "pooler") (list "postgresql")) "inner" $inner) }}
{{- end }}
{{- if and (include "postgresql.declares" .) (not .Values.restore.follow) }}
---
{{- /* It waits for a restore, which may take a day. */}}
{{ include "common.job" (dict "context" . "component" "declare" "pod" (include "postgresql.declarePod" .) "seconds" 172800) }}
{{- end }}
{{- include "common.monitoring" (dict "context" .) }}
