{{- $script := include "spark.client" (dict "context" . "class" "Check") -}}
{{ include "common.testPod" (dict "context" . "uid" (int .Values.image.user) "memory" "512Mi" "script" $script) }}
