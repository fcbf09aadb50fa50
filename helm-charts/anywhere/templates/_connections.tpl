{{/* Replicas and pool size of each process. The defaults repeat values.yaml, which `--reuse-values` does not read. */}}
{{- define "anywhere.sizes" -}}
{{- range $name, $connections := dict "web" 6 "events" 3 "gate" 2 "worker" 12 "watcher" 4 "beat" 1 }}
{{- $given := get $.Values $name }}
{{ $name }}: {replicas: {{ $given.replicas | default 2 }}, connections: {{ $given.connections | default $connections }}}
{{- end }}
{{- end }}

{{/* The pools of all pods, twice because an upgrade starts new ones while the old ones end, and 5 for migrations and probes */}}
{{- define "anywhere.connectionBudget" -}}
{{- $sum := 5 }}
{{- range include "anywhere.sizes" . | fromYaml }}{{ $sum = add $sum (mul 2 .replicas .connections) }}{{ end }}
{{- $sum }}
{{- end }}

{{- define "anywhere.isPooled" -}}
{{- if dig "pooled" true .Values.database }}true{{ end }}
{{- end }}
