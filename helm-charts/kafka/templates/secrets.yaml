{{- include "kafka.refuse" . -}}
{{- $user := .Values.auth.username -}}
{{- $password := include "kafka.password" . -}}
{{- $servers := include "kafka.nodes" (dict "context" . "port" 9092) -}}
{{- $shared := dict "host" (include "common.host" .) "port" "9092" "bootstrap-servers" $servers "security-protocol" (include "kafka.protocol" .) -}}
{{- if .Values.tls.enabled -}}
{{- $tls := lookup "v1" "Secret" .Release.Namespace .Values.tls.secret | default dict -}}
{{- with dig "data" "ca.crt" "" $tls }}{{ $_ := set $shared "certificates" (b64dec .) }}{{ end -}}
{{- end -}}
{{- $texts := dict "password" $password "internal-password" (include "kafka.internalPassword" .) "cluster-id" (include "kafka.clusterId" .) -}}
{{- range .Values.users }}{{ $_ := set $texts (print "user-" .name) (include "kafka.userPassword" (dict "context" $ "name" .name)) }}{{ end -}}
{{ include "kit.keptSecret" (dict "context" . "remember" (dict "controllers" (int .Values.controllers)) "texts" $texts) }}
---
{{ include "common.binding" (dict "context" . "type" "kafka" "entries" (merge (dict
  "username" $user
  "password" $password
  "sasl-mechanism" .Values.auth.mechanism
  "uri" (printf "kafka://%s:%s@%s" (urlquery $user) (urlquery $password) $servers)
) $shared)) }}
{{- range .Values.users }}
{{- $own := include "kafka.userPassword" (dict "context" $ "name" .name) }}
---
{{ include "common.binding" (dict "context" $ "suffix" .name "type" "kafka" "entries" (merge (dict
  "username" .name
  "password" $own
  "sasl-mechanism" "SCRAM-SHA-512"
  "uri" (printf "kafka://%s:%s@%s" (urlquery .name) (urlquery $own) $servers)
) $shared)) }}
{{- end }}
