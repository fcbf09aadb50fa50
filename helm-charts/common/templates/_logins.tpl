{{/*
A user has two logins, a and b, so that one can replace the other while both work. The portal rotates them by two values:
.Values.logins has {slot, other} for a user, and .Values.auth.loginPasswords is JSON with passwords under USER.SLOT.
A user without an entry has only the login a, with its ordinary password.
*/}}

{{/* What a rotation has set under this key, or else the given password. Takes (dict "context" $ "key" "app.a" "password" "…"). */}}
{{- define "common.rotated" -}}
{{- default .password (get (default "{}" .context.Values.auth.loginPasswords | fromJson) .key) -}}
{{- end }}

{{/*
JSON with "slot", the login that the binding has, its "password", and "open", the password of each login that works.
Takes (dict "context" $ "name" "app" "password" "…").
*/}}
{{- define "common.logins" -}}
{{- $entry := get .context.Values.logins .name | default dict -}}
{{- $slot := default "a" $entry.slot -}}
{{- $open := dict -}}
{{- range ternary (list "a" "b") (list $slot) (not (empty $entry.other)) -}}
{{- $_ := set $open . (include "common.rotated" (dict "context" $.context "key" (printf "%s.%s" $.name .) "password" $.password)) -}}
{{- end -}}
{{- toJson (dict "slot" $slot "password" (get $open $slot) "open" $open) -}}
{{- end }}
