apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- include "spark.configuration" . | nindent 2 }}
  {{- range list "leave.sh" "role.py" "watch.py" }}
  {{ . }}: |
    {{- $.Files.Get (printf "files/%s" .) | nindent 4 }}
  {{- end }}
  {{- include "common.sparkFiles" . | nindent 2 }}
