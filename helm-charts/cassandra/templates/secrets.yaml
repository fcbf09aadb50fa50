{{- include "cassandra.refuse" . -}}
{{- $user := .Values.auth.username -}}
{{- $password := include "cassandra.password" . -}}
{{- $host := include "common.host" . -}}
{{- $more := dict -}}
{{- if include "common.hasTls" . }}{{ $more = dict "ca.crt" (include "common.authorityCertificate" .) }}{{ end -}}
{{- $remember := dict "racks" (int .Values.racks) "datacenter" .Values.datacenter "cluster-name" (include "cassandra.clusterName" .) "username" $user "keyspace" .Values.keyspace -}}
{{ include "kit.keptSecret" (dict "context" . "remember" $remember "tls" (include "common.hasTls" .) "texts" (dict "password" $password "admin-password" (include "cassandra.adminPassword" .))) }}
---
{{ include "common.binding" (dict "context" . "type" "cassandra" "entries" (merge $more (dict
  "host" $host
  "contact-points" $host
  "port" "9042"
  "username" $user
  "password" $password
  "keyspace-name" .Values.keyspace
  "local-datacenter" .Values.datacenter
  "uri" (printf "cassandra://%s:%s@%s:9042/%s?local-datacenter=%s" (urlquery $user) (urlquery $password) $host .Values.keyspace .Values.datacenter)
))) }}
