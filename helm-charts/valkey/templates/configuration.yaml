apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  nodes: {{ .Values.replicas | quote }}
  valkey.conf: |
    {{- include "valkey.configuration" . | nindent 4 }}
  {{- if include "common.hasTls" . }}
  {{- include "common.certificateFiles" . | nindent 2 }}
  {{- end }}
  {{- range $path, $_ := .Files.Glob "files/*" }}
  {{ base $path }}: |
    {{- $.Files.Get $path | nindent 4 }}
  {{- end }}
