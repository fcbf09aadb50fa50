{{- include "llm.refuse" . -}}
{{- $host := include "common.host" . -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  api-key: {{ include "llm.apiKey" . | b64enc | quote }}
{{- with .Values.model.token }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.componentMetadata" (dict "context" $ "suffix" "download") | nindent 2 }}
type: Opaque
data:
  token: {{ b64enc . | quote }}
{{- end }}
---
{{ include "common.binding" (dict "context" . "type" "openai" "entries" (dict
  "host" $host
  "port" "8080"
  "uri" (printf "http://%s:8080/v1" $host)
  "api-key" (include "llm.apiKey" .)
  "model-name" .Values.model.name
)) }}
---
{{ include "common.clientService" (dict "context" . "name" "http" "port" 8080) }}
---
{{ include "common.headlessService" (dict "context" . "ports" (dict "http" 8080)) }}
---
{{ include "common.disruptionBudget" (dict "context" .) }}
{{- if .Values.ingress.enabled }}
---
{{ include "common.ingress" (dict "context" . "port" "http" "number" 8080) }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "ports" (list "http")) }}
{{- end }}
{{- include "common.monitoring" (dict "context" .) }}
