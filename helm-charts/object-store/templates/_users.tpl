{{/*
JSON with the listed users, and then those of bindings, which have the permissions of the first. Each has "name", "buckets", "actions",
"kept", its given or generated key, "key", that of its binding, and "keys", all that work. A key has "accessKey" and "secretKey".
*/}}
{{- define "objectStore.users" -}}
{{- $_ := set .Values "logins" (default dict .Values.logins) -}}
{{- $first := first .Values.users -}}
{{- $entries := .Values.users -}}
{{- range $name, $login := .Values.logins -}}
{{- if ($login).app }}{{ $entries = append $entries (dict "name" $name "actions" $first.actions) }}{{ end -}}
{{- end -}}
{{- $seed := include "common.rotated" (dict "context" . "key" "seed" "password" "") -}}
{{- $users := list -}}
{{- range $entries -}}
{{- $id := dict "context" $ "key" (print .name ".access-key-id") "given" .accessKeyId "length" 20 -}}
{{- $id = include "common.secretValue" (set $id "new" (include "common.made" $id | upper)) -}}
{{- $new := include "common.made" (dict "context" $ "key" (print .name ".secret-access-key" $seed) "length" 40) -}}
{{- $secret := include "common.secretValue" (dict "context" $ "key" (print .name ".secret-access-key") "given" .secretAccessKey "new" $new) -}}
{{- $logins := include "common.logins" (dict "context" $ "name" .name "password" $secret) | fromJson -}}
{{- $ids := dict "a" $id "b" (print $id "B") -}}
{{- $keys := list -}}
{{- range $slot, $password := $logins.open }}{{ $keys = append $keys (dict "accessKey" (get $ids $slot) "secretKey" $password) }}{{ end -}}
{{- $users = append $users (dict
  "name" .name "buckets" (default $first.buckets .buckets) "actions" (default (list "Read" "Write" "List" "Tagging") .actions)
  "kept" (dict "accessKey" $id "secretKey" $secret) "key" (dict "accessKey" (get $ids $logins.slot) "secretKey" $logins.password) "keys" $keys
) -}}
{{- end -}}
{{- toJson $users -}}
{{- end }}

{{- define "objectStore.userIdentities" -}}
{{- $identities := list -}}
{{- range $user := include "objectStore.users" . | fromJsonArray -}}
{{- $actions := list -}}
{{- range $bucket := $user.buckets -}}
{{- range $user.actions }}{{ $actions = append $actions (printf "%s:%s" . $bucket) }}{{ end -}}
{{- end -}}
{{- $identities = append $identities (dict "name" $user.name "credentials" $user.keys "actions" $actions) -}}
{{- end -}}
{{- toJson $identities -}}
{{- end }}

{{/* A second access key ID of the administrator, which changes with every key and permission: a server that admits it has them all. */}}
{{- define "objectStore.revisionKeyId" -}}
anywhere-admin-{{ cat (include "objectStore.adminSecretKey" .) (include "objectStore.userIdentities" .) | sha256sum | trunc 16 }}
{{- end }}

{{/* Identities and permissions for the S3 servers. Without it S3 would be open to everybody. */}}
{{- define "objectStore.identities" -}}
{{- $keys := list -}}
{{- range list "anywhere-admin" (include "objectStore.revisionKeyId" .) -}}
{{- $keys = append $keys (dict "accessKey" . "secretKey" (include "objectStore.adminSecretKey" $)) -}}
{{- end -}}
{{- $admin := dict "name" "admin" "credentials" $keys "actions" (list "Admin") -}}
{{- dict "identities" (prepend (include "objectStore.userIdentities" . | fromJsonArray) $admin) | toJson -}}
{{- end }}
