{{- include "postgresql.refuse" . -}}
{{- $host := include "common.host" . -}}
{{- $user := .Values.auth.username -}}
{{- $password := include "postgresql.password" . -}}
{{- $database := .Values.auth.database -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "primary" .Values.primary "servers" .Values.replicas "database" $database "username" $user "follows" (and .Values.restore.follow .Values.restore.prefix | default ""))) | nindent 2 }}
type: Opaque
data:
  password: {{ $password | b64enc | quote }}
  admin-username: {{ "postgres" | b64enc | quote }}
  admin-password: {{ include "postgresql.adminPassword" . | b64enc | quote }}
  replication-password: {{ include "postgresql.replicationPassword" . | b64enc | quote }}
---
{{ include "common.binding" (dict "context" . "type" "postgresql" "entries" (dict
  "host" $host
  "read-host" (printf "%s-read.%s" (include "common.fullname" .) (trimPrefix (printf "%s." (include "common.fullname" .)) $host))
  "port" "5432"
  "username" $user
  "password" $password
  "database" $database
  "uri" (printf "postgresql://%s:%s@%s:5432/%s" (urlquery $user) (urlquery $password) $host (urlquery $database))
  "jdbc-url" (printf "jdbc:postgresql://%s:5432/%s" $host (urlquery $database))
)) }}
