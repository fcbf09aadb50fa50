{{- include "postgresql.refuse" . -}}
{{- $host := include "common.host" . -}}
{{- $users := include "postgresql.users" . | fromJsonArray -}}
{{- $hasTls := include "common.hasTls" . -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "primary" .Values.primary "servers" .Values.replicas "database" .Values.auth.database "username" .Values.auth.username "declares" (include "postgresql.declares" .) "follows" (and .Values.restore.follow .Values.restore.prefix | default ""))) | nindent 2 }}
type: Opaque
data:
  username: {{ (first $users).login | b64enc | quote }}
  password: {{ (first $users).password | b64enc | quote }}
  admin-username: {{ "postgres" | b64enc | quote }}
  admin-password: {{ include "postgresql.adminPassword" . | b64enc | quote }}
  replication-password: {{ include "postgresql.replicationPassword" . | b64enc | quote }}
  declarations: {{ include "postgresql.declarations" . | b64enc | quote }}
  {{- range rest $users }}
  user-{{ .name }}: {{ .kept | b64enc | quote }}
  {{- end }}
  {{- if $hasTls }}
  authority: {{ include "common.authority" . | b64enc | quote }}
  {{- end }}
{{- range $number, $user := $users }}
{{- $at := printf "postgresql://%s:%s@%s" (urlquery .login) (urlquery .password) $host }}
{{- $entries := dict
  "host" $host
  "read-host" (printf "%s-read.%s" (include "common.fullname" $) (trimPrefix (printf "%s." (include "common.fullname" $)) $host))
  "port" "5432"
  "username" .login
  "password" .password
  "database" .database
  "uri" (printf "%s:5432/%s" $at .database)
  "jdbc-url" (printf "jdbc:postgresql://%s:5432/%s" $host .database)
}}
{{- if $hasTls }}
{{- $_ := merge $entries (dict "ca.crt" (include "common.authorityCertificate" $) "tls-uri" (printf "%s?sslmode=verify-full" $entries.uri)) }}
{{- end }}
{{- if $.Values.pooler.enabled }}
{{- $_ := set $entries "pooled-uri" (printf "%s:6432/%s" $at .database) }}
{{- end }}
---
{{ include "common.binding" (dict "context" $ "type" "postgresql" "suffix" (ternary .suffix "" (gt $number 0)) "entries" $entries) }}
{{- end }}
