{{- $server := dict "context" . -}}
{{- $replicated := eq (include "valkey.replicated" .) "true" -}}
{{- $ports := dict "valkey" 6379 -}}
{{- if $replicated }}{{ $_ := set $ports "sentinel" 26379 }}{{ else if .Values.cluster.enabled }}{{ $_ := set $ports "bus" (include "valkey.busPort" . | int) }}{{ end -}}
{{- if not $replicated }}
{{ include "valkey.clientServices" $server }}
---
{{- end }}
{{ include "common.headlessService" (merge (dict "ports" $ports) $server) }}
---
{{ include "common.disruptionBudget" $server }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (merge (dict "ports" (compact (list "valkey" (ternary "sentinel" "" $replicated) (and (include "common.hasTls" .) "tls"))) "inner" (keys $ports | sortAlpha | reverse)) $server) }}
{{- end }}
{{- if or $replicated .Values.cluster.enabled (include "valkey.declares" .) }}
---
{{ include "common.job" (dict "context" . "component" "users" "pod" (include "valkey.usersPod" .) "seconds" 1800) }}
{{- end }}
{{- if .Values.cluster.enabled }}
---
{{ include "common.job" (dict "context" . "component" "cluster" "pod" (include "valkey.clusterPod" .) "seconds" 1800) }}
{{- end }}
{{- include "common.monitoring" $server }}
