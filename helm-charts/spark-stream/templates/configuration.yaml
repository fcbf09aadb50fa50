{{ include "common.sparkConfigMap" . }}
  {{- range list "stream.py" "lag.py" "QueryEvents.java" }}
  {{ . }}: |
    {{- $.Files.Get (print "files/" .) | nindent 4 }}
  {{- end }}
