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

{{/* The variables of extraEnv with which a pod starts no pool: see anywhere.launcher.pool */}}
{{- define "anywhere.unpoolable" -}}
{{- $known := splitList " " "PGHOST PGPORT PGUSER PGPASSWORD PGDATABASE PGCONNECT_TIMEOUT PGSSLMODE PGSSLROOTCERT PGSSLCERT PGSSLKEY PGAPPNAME PGTZ PGCLIENTENCODING" }}
{{- $names := list }}
{{- range $name, $value := .Values.extraEnv }}
{{- if or (and (hasPrefix "PG" $name) (not (has $name $known))) (and (eq $name "PGSSLROOTCERT") (eq (toString $value) "system")) }}
{{- $names = append $names (printf "extraEnv.%s" $name) }}
{{- end }}
{{- end }}
{{- join ", " $names }}
{{- end }}

{{- define "anywhere.isPooled" -}}
{{- if and (dig "pooled" true .Values.database) (not (include "anywhere.unpoolable" .)) }}true{{ end }}
{{- end }}
