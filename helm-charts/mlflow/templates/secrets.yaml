{{- include "mlflow.refuse" . -}}
{{- $password := include "mlflow.password" . -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  password: {{ $password | b64enc | quote }}
---
{{ include "common.binding" (dict "context" . "type" "mlflow" "entries" (dict
  "host" (include "common.host" .)
  "port" "5000"
  "username" "admin"
  "password" $password
  "basic-token" (printf "admin:%s" $password | b64enc)
  "uri" (printf "http://%s:5000" (include "common.host" .))
)) }}
