{{- include "objectStore.refuse" . -}}
{{- $root := . -}}
{{- $layout := "replicated" -}}
{{- if include "objectStore.single" . }}{{ $layout = "single" }}{{ else if include "objectStore.growing" . }}{{ $layout = "growing" }}{{ end -}}
{{- $users := include "objectStore.users" . | fromJsonArray -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "layout" $layout "copies" .Values.copies "apart" .Values.apart)) | nindent 2 }}
type: Opaque
data:
  admin-access-key-id: {{ "anywhere-admin" | b64enc | quote }}
  admin-secret-access-key: {{ include "objectStore.adminSecretKey" . | b64enc | quote }}
  internal-key: {{ include "objectStore.internalKey" . | b64enc | quote }}
  {{- range $users }}
  {{ .name }}.access-key-id: {{ .kept.accessKey | b64enc | quote }}
  {{ .name }}.secret-access-key: {{ .kept.secretKey | b64enc | quote }}
  {{- end }}
  # The key of the first user, as in NAME-binding.
  access-key-id: {{ (first $users).key.accessKey | b64enc | quote }}
  secret-access-key: {{ (first $users).key.secretKey | b64enc | quote }}
  identities.json: {{ include "objectStore.identities" . | b64enc | quote }}
  {{- if (.Values.tls).enabled }}
  authority: {{ include "common.authority" . | b64enc | quote }}
  {{- end }}
{{- range $number, $user := $users }}
{{- $bucket := first $user.buckets }}
{{- $entries := dict
  "host" (include "common.host" $root)
  "port" "8333"
  "endpoint" (include "objectStore.endpoint" $root)
  "region" "us-east-1"
  "path-style" "true"
  "bucket" $bucket
  "uri" (printf "s3://%s" $bucket)
  "access-key-id" $user.key.accessKey
  "secret-access-key" $user.key.secretKey
}}
{{- if ($root.Values.tls).enabled }}
{{- $_ := merge $entries (dict "ca.crt" (include "common.authorityCertificate" $root) "tls-endpoint" (printf "https://%s:8334" $entries.host)) }}
{{- end }}
---
{{ include "common.binding" (dict "context" $root "type" "s3" "suffix" (ternary $user.name "" (gt $number 0)) "entries" $entries) }}
{{- /* A listed user also has NAME-USER-binding, its only Secret before version 2.5. */}}
{{- if and $number (lt $number (len $root.Values.users)) (ne $user.name "binding") }}
---
{{ include "common.binding" (dict "context" $root "type" "s3" "entries" $entries) | replace (printf "name: %s\n" (include "common.bindingName" $root)) (printf "name: %s-binding\n" (include "common.componentName" (dict "context" $root "component" $user.name))) }}
{{- end }}
{{- end }}
