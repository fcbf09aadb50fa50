{{- if not .Values.bindings.postgresql }}{{ fail "\n\nA table store needs bindings.postgresql: a PostgreSQL with auth.createDatabases=true, which stores its tables.\n" }}{{ end -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "postgresql" "postgresql")) -}}
{{- include "common.refuseMove" (dict "context" . "kind" "Deployment") -}}
{{- include "common.refuseDowngrade" (dict "context" . "title" "ExtendDB") -}}
{{- include "common.refuseSkip" (dict "context" . "title" "ExtendDB") -}}
{{- $host := include "common.host" . -}}
{{- $key := include "tables.secretKey" . -}}
{{- $keys := dict "access-key-id" (print "AKIA" (sha256sum $key | trunc 16 | upper)) "secret-access-key" $key -}}
{{- $authority := splitList "." .Values.tls.authority -}}
{{- if not .Values.tls.authority -}}
{{- with (lookup "v1" "Secret" .Release.Namespace (print (include "common.fullname" .) "-ca")).data -}}
{{- $authority = list (get . "ca.key") (get . "ca.crt") -}}
{{- else -}}
{{- $new := genCAWithKey "Anywhere service CA" 3650 (genPrivateKey "ecdsa") -}}
{{- $authority = list (b64enc $new.Key) (b64enc $new.Cert) -}}
{{- end -}}
{{- end -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  admin-password: {{ include "tables.adminPassword" . | b64enc | quote }}
  {{- range $name, $value := $keys }}
  {{ $name }}: {{ b64enc $value | quote }}
  {{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.componentMetadata" (dict "context" . "component" "ca") | nindent 2 }}
type: Opaque
data:
  ca.key: {{ first $authority | quote }}
  ca.crt: {{ last $authority | quote }}
---
{{ include "common.binding" (dict "context" . "type" "dynamodb" "entries" (merge $keys (dict
  "host" $host
  "port" "18443"
  "endpoint" (printf "https://%s:18443" $host)
  "uri" (printf "https://%s:18443" $host)
  "region" .Values.region
  "ca.crt" (last $authority | b64dec)
))) }}
