{{- $ports := list (dict "name" "s3" "port" 8333) -}}
{{- if (.Values.tls).enabled }}{{ $ports = append $ports (dict "name" "tls" "port" 8334) }}{{ end -}}
{{ include "common.clientService" (dict "context" . "ports" $ports) }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (dict "context" . "port" "s3" "number" 8333) }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- range $path, $_ := .Files.Glob "files/*.sh" }}
  {{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
  {{- end }}
  {{- if (.Values.tls).enabled }}
  {{- include "common.certificateFiles" . | nindent 2 }}
  {{- end }}
{{ include "common.monitoring" (dict "context" .) }}
