{{- include "cassandra.refuse" . -}}
{{- $user := .Values.auth.username -}}
{{- $password := include "cassandra.password" . -}}
{{- $host := include "common.host" . -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "racks" (int .Values.racks) "datacenter" .Values.datacenter "cluster-name" (include "cassandra.clusterName" .) "username" .Values.auth.username "keyspace" .Values.keyspace)) | nindent 2 }}
type: Opaque
data:
  password: {{ $password | b64enc | quote }}
  admin-password: {{ include "cassandra.adminPassword" . | b64enc | quote }}
  {{- $more := dict }}
  {{- if include "common.hasTls" . }}
  authority: {{ include "common.authority" . | b64enc | quote }}
  {{- $more = dict "ca.crt" (include "common.authorityCertificate" .) }}
  {{- end }}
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
