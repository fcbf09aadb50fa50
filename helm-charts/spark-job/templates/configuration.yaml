apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- include "job.configuration" . | nindent 2 }}
  # On one line: a program may start with whitespace and contain any character.
  main.py: {{ .Values.main.text | toJson }}
  check.py: |
    {{- .Files.Get "files/check.py" | nindent 4 }}
  {{- include "common.sparkFiles" . | nindent 2 }}
