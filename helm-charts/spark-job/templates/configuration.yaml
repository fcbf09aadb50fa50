apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- include "job.configuration" . | nindent 2 }}
  # On one line: a program may start with whitespace and contain any character.
  main.py: {{ .Values.main.text | toJson }}
  {{- range list "start.sh" "fetch.py" "check.py" }}
  {{ . }}: |
    {{- $.Files.Get (printf "files/%s" .) | nindent 4 }}
  {{- end }}
  connectors.txt: |
    {{- .Files.Get (printf "files/connectors-%s.txt" (include "job.series" .)) | nindent 4 }}
