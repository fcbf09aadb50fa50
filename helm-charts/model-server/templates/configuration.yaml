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
# It exists before auth.enabled requires it, so that clients can send it first.
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  api-key: {{ include "models.apiKey" . | b64enc | quote }}
---
{{ include "common.binding" (dict "context" . "type" "model" "entries" (dict
  "api-key" (include "models.apiKey" .)
  "host" (include "common.host" .)
  "port" "8080"
  "protocol" "v2"
  "model-name" .Values.modelName
  "uri" (printf "http://%s:8080" (include "common.host" .))
)) }}
