{{- include "registry.refuse" . -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  password: {{ include "registry.password" . | b64enc | quote }}
---
{{ include "common.binding" (dict "context" . "type" "registry" "entries" (dict
  "host" (include "common.host" .)
  "port" "5000"
  "uri" (printf "http://%s:5000" (include "common.host" .))
  "pull-host" (include "registry.pullHost" .)
  "username" .Values.auth.username
  "password" (include "registry.password" .)
)) }}
