{{- include "valkey.refuse" . -}}
{{- $root := . -}}
{{- $host := include "common.host" . -}}
{{- $password := (include "common.logins" (dict "context" . "name" .Values.auth.username "password" (include "valkey.password" .)) | fromJson).password -}}
{{- $own := dict -}}
{{- range list "node" "watch" "sentinel" -}}
{{- $_ := set $own . (include "valkey.ownPassword" (dict "context" $root "of" .)) -}}
{{- end -}}
{{- $more := dict -}}
{{- if include "valkey.replicated" . -}}
{{- $nodes := include "common.podAddresses" (dict "context" . "replicas" .Values.replicas "port" 26379) -}}
{{- $more = dict "sentinel.master" "valkey" "sentinel.nodes" $nodes "sentinel.password" (get $own "sentinel") "read-host" (printf "%s.%s.svc.%s" (include "common.componentName" (dict "context" . "component" "read")) .Release.Namespace .Values.clusterDomain) -}}
{{- end -}}
{{- if .Values.cluster.enabled -}}
{{- $more = dict "cluster.nodes" (include "common.podAddresses" (dict "context" . "replicas" .Values.replicas "port" 6379)) -}}
{{- end -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "cluster" (ternary "a cluster" "no cluster" .Values.cluster.enabled) "copies" (int .Values.cluster.copies) "declares" (include "valkey.declares" .))) | nindent 2 }}
type: Opaque
data:
  password: {{ $password | b64enc | quote }}
  internal-password: {{ include "valkey.internalPassword" . | b64enc | quote }}
  {{- range $of, $value := $own }}
  {{ $of }}-password: {{ $value | b64enc | quote }}
  {{- end }}
  {{- range $user := .Values.users }}
  user-{{ $user.name }}: {{ include "valkey.userPassword" (dict "context" $root "user" $user) | b64enc | quote }}
  {{- end }}
  {{- if include "common.hasTls" . }}
  authority: {{ include "common.authority" . | b64enc | quote }}
  {{- end }}
  watch.json: {{ dict "redis://anywhere-watch@127.0.0.1:6379" (get $own "watch") | toJson | b64enc | quote }}
  users.acl: {{ include "valkey.users" . | trim | printf "%s\n" | b64enc | quote }}
{{- range $number, $user := prepend .Values.users (dict "name" .Values.auth.username) }}
{{- $secret := $password }}
{{- if $number }}{{ $secret = (include "common.logins" (dict "context" $root "name" $user.name "password" (include "valkey.userPassword" (dict "context" $root "user" $user))) | fromJson).password }}{{ end }}
{{- if include "common.hasTls" $root }}
{{- $_ := set $more "ca.crt" (include "common.authorityCertificate" $root) }}
{{- $_ := set $more "tls-uri" (printf "rediss://%s:%s@%s:6380/0" (urlquery $user.name) (urlquery $secret) $host) }}
{{- end }}
---
{{ include "common.binding" (dict "context" $root "type" "redis" "suffix" (ternary $user.name "" (gt $number 0)) "entries" (merge (dict
  "host" $host
  "port" "6379"
  "username" $user.name
  "password" $secret
  "database" "0"
  "uri" (printf "redis://%s:%s@%s:6379/0" (urlquery $user.name) (urlquery $secret) $host)
) $more)) }}
{{- end }}
