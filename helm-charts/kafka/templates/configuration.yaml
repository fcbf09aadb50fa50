{{- $roles := ternary (list "broker" "controller") (list "node") (gt (int .Values.controllers) 0) -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  backup.json: {{ dict "topics" .Values.backup.topics "index" .Values.backup.index "mechanism" .Values.auth.mechanism | toJson | quote }}
  {{- if .Values.standby.follow }}
  follows: ""
  {{- end }}
  {{- range $roles }}
  {{ . }}.properties: |
    {{- include "kafka.configuration" (dict "context" $ "role" .) | nindent 4 }}
  {{- end }}
  {{- range $path, $_ := .Files.Glob "files/*" }}
  {{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
  {{- end }}
