{{- include "objectStore.refuse" . -}}
{{- $root := . -}}
{{- $first := first .Values.users -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" (dict "context" . "remember" (dict "layout" (ternary "single" "replicated" (eq (include "objectStore.single" .) "true")) "copies" .Values.copies "apart" .Values.apart)) | nindent 2 }}
type: Opaque
data:
  admin-access-key-id: {{ "anywhere-admin" | b64enc | quote }}
  admin-secret-access-key: {{ include "objectStore.adminSecretKey" . | b64enc | quote }}
  internal-key: {{ include "objectStore.internalKey" . | b64enc | quote }}
  {{- range $user := .Values.users }}
  {{- $key := dict "context" $root "user" $user }}
  {{ $user.name }}.access-key-id: {{ include "objectStore.accessKeyId" $key | b64enc | quote }}
  {{ $user.name }}.secret-access-key: {{ include "objectStore.secretAccessKey" $key | b64enc | quote }}
  {{- end }}
  # The key of the first user, as in NAME-binding.
  access-key-id: {{ include "objectStore.accessKeyId" (dict "context" . "user" $first) | b64enc | quote }}
  secret-access-key: {{ include "objectStore.secretAccessKey" (dict "context" . "user" $first) | b64enc | quote }}
  identities.json: {{ include "objectStore.identities" . | b64enc | quote }}
{{- range $number, $user := .Values.users }}
{{- $key := dict "context" $root "user" $user }}
{{- $bucket := first $user.buckets }}
---
{{- $entries := dict
  "host" (include "common.host" $root)
  "port" "8333"
  "endpoint" (include "objectStore.endpoint" $root)
  "region" "us-east-1"
  "path-style" "true"
  "bucket" $bucket
  "uri" (printf "s3://%s" $bucket)
  "access-key-id" (include "objectStore.accessKeyId" $key)
  "secret-access-key" (include "objectStore.secretAccessKey" $key)
}}
{{- $made := include "common.binding" (dict "context" $root "type" "s3" "entries" $entries) }}
{{- if $number }}{{ $made = replace (printf "name: %s\n" (include "common.bindingName" $root)) (printf "name: %s-binding\n" (include "common.componentName" (dict "context" $root "component" $user.name))) $made }}{{ end }}
{{ $made }}
{{- end }}
