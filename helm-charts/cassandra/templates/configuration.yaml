apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  nodes: {{ .Values.replicas | quote }}
  cassandra.yaml: |
    {{- include "cassandra.configuration" . | nindent 4 }}
  {{- if include "common.hasTls" . }}
  {{- include "common.certificateFiles" . | nindent 2 }}
  {{- end }}
  {{- range list "logback.xml" "start.sh" "ask.sh" "ring.sh" "roles.sh" "jmx.yaml" }}
  {{ . }}: |
    {{- $.Files.Get (printf "files/%s" .) | nindent 4 }}
  {{- end }}
