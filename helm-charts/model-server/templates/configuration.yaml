{{- include "models.refuse" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  {{- include "kserve.scripts" . | nindent 2 }}
  {{- range .Values.models }}
  version-{{ .version }}.json: {{ include "models.settings" (dict "context" $ "model" .) | quote }}
  {{- end }}
---
{{ include "common.binding" (dict "context" . "type" "model" "entries" (dict
  "host" (include "common.host" .)
  "port" "8080"
  "protocol" "v2"
  "model-name" .Values.modelName
  "uri" (printf "http://%s:8080" (include "common.host" .))
)) }}
