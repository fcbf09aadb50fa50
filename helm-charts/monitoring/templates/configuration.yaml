apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" . | nindent 2 }}
data:
  prometheus.yml: |
    {{- include "monitoring.settings" . | nindent 4 }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "monitoring.account" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "common.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
# It has no data. It stays with the volume and records which version wrote the history.
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
---
{{ include "common.binding" (dict "context" . "type" "prometheus" "entries" (dict
  "host" (include "common.host" .)
  "port" "9090"
  "uri" (printf "http://%s:9090" (include "common.host" .))
)) }}
