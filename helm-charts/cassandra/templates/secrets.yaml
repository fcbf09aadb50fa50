{{- include "cassandra.refuse" . -}}
{{- $users := include "cassandra.users" . | fromJsonArray -}}
{{- $host := include "common.host" . -}}
{{- $more := dict -}}
{{- if include "common.hasTls" . }}{{ $more = dict "ca.crt" (include "common.authorityCertificate" .) }}{{ end -}}
{{- $remember := dict "racks" (int .Values.racks) "datacenter" .Values.datacenter "cluster-name" (include "cassandra.clusterName" .) "username" .Values.auth.username "keyspace" .Values.keyspace -}}
{{- $texts := dict
  "password" (first $users).kept
  "admin-password" (include "cassandra.adminPassword" .)
  "former-admin-passwords" (include "cassandra.formerAdminPasswords" .)
  "declarations" (include "cassandra.declarations" .)
-}}
{{- range rest $users }}{{ $_ := set $texts (print "user-" .name) .kept }}{{ end -}}
{{ include "kit.keptSecret" (dict "context" . "remember" $remember "tls" (include "common.hasTls" .) "texts" $texts) }}
{{- range $number, $user := $users }}
---
{{ include "common.binding" (dict "context" $ "type" "cassandra" "suffix" (ternary .suffix "" (gt $number 0)) "entries" (merge (dict
  "host" $host
  "contact-points" $host
  "port" "9042"
  "username" .login
  "password" .password
  "keyspace-name" .database
  "local-datacenter" $.Values.datacenter
  "uri" (printf "cassandra://%s:%s@%s:9042/%s?local-datacenter=%s" (urlquery .login) (urlquery .password) $host .database $.Values.datacenter)
) $more)) }}
{{- end }}
