{{- include "kafka.defaults" . -}}
{{- include "kafka.refuse" . -}}
{{- $users := include "kafka.users" . | fromJsonArray -}}
{{- $main := first $users -}}
{{- $servers := include "kafka.nodes" (dict "context" . "port" 9092) -}}
{{- $shared := dict "host" (include "common.host" .) "port" "9092" "bootstrap-servers" $servers "security-protocol" (include "kafka.protocol" .) -}}
{{- $texts := dict
  "password" $main.kept "internal-password" (include "kafka.internalPassword" .) "cluster-id" (include "kafka.clusterId" .)
  "login-name" $main.login "login-password" $main.password "logins" (include "kafka.logins" .)
-}}
{{- range rest $users }}{{ $_ := set $texts (print "user-" .name) .kept }}{{ end -}}
{{- with include "kafka.mirrorPassword" . }}{{ $_ := set $texts "mirror-password" . }}{{ end -}}
{{- if include "kafka.signs" . -}}
{{- $authority := include "common.authorityCertificate" . -}}
{{- $_ := set $texts "ca.crt" $authority -}}
{{- $_ := merge $shared (dict "ca.crt" $authority "tls-bootstrap-servers" (include "kafka.nodes" (dict "context" . "port" 9097))) -}}
{{- if .Values.tls.requiredInside }}{{ $_ := set $shared "certificates" $authority }}{{ end -}}
{{- else if .Values.tls.enabled -}}
{{- $tls := lookup "v1" "Secret" .Release.Namespace .Values.tls.secret | default dict -}}
{{- with dig "data" "ca.crt" "" $tls }}{{ $_ := merge $shared (dict "certificates" (b64dec .) "ca.crt" (b64dec .)) }}{{ end -}}
{{- end -}}
{{ include "kit.keptSecret" (dict "context" . "remember" (dict "controllers" (int .Values.controllers)) "texts" $texts "tls" (include "kafka.signs" .)) }}
{{- range $users }}
---
{{ include "common.binding" (dict "context" $ "suffix" .suffix "type" "kafka" "entries" (merge (dict
  "username" .login
  "password" .password
  "sasl-mechanism" (empty .suffix | ternary $.Values.auth.mechanism "SCRAM-SHA-512")
  "uri" (printf "kafka://%s:%s@%s" (urlquery .login) (urlquery .password) $servers)
) $shared)) }}
{{- end }}
