{{/*
A JSON list of all users, that of auth.username first. Each has the keys of its entry, "login" and "password" as its binding has them,
"logins" (dict LOGIN PASSWORD) with all that must work, "kept", its password before any rotation, "opening", the login that a
rotation is adding, and "closed", the one that it has ended.
The second login is NAME.b: users are also made by hand, and one of those may well be called NAME_b.
*/}}
{{- define "kafka.users" -}}
{{- $users := list (dict "name" .Values.auth.username "kept" (include "kafka.password" .)) -}}
{{- $others := .Values.users -}}
{{- range $name, $entry := .Values.logins -}}
{{- if and $entry $entry.app }}{{ $others = append $others (dict "name" $name "access" "owner") }}{{ end -}}
{{- end -}}
{{- $seed := include "common.rotated" (dict "context" . "key" "seed" "password" "") -}}
{{- range $others -}}
{{- /* A user with `may` can be from an earlier chart, and auth.seed must give it the same password. */ -}}
{{- $new := empty .may | ternary (include "kit.made" (dict "context" $ "key" (print "user-" .name $seed))) "" -}}
{{- $kept := include "common.secretValue" (dict "context" $ "key" (print "user-" .name) "new" $new) -}}
{{- $users = append $users (merge (dict "kept" $kept "suffix" (replace "_" "-" .name)) .) -}}
{{- end -}}
{{- range $user := $users -}}
{{- $slots := include "common.logins" (dict "context" $ "name" .name "password" .kept) | fromJson -}}
{{- $names := dict "a" .name "b" (print .name ".b") -}}
{{- $_ := merge $user (dict "login" (get $names $slots.slot) "password" $slots.password) -}}
{{- $_ := set $user "logins" dict -}}
{{- range $slot, $password := $slots.open -}}
{{- $_ := set $user.logins (get $names $slot) $password -}}
{{- if and (ne $slot $slots.slot) (eq (get $.Values.logins $user.name).other "opening") }}{{ $_ := set $user "opening" (get $names $slot) }}{{ end -}}
{{- end -}}
{{- if and (eq (len $slots.open) 1) (get $.Values.logins .name | default dict).rotatedAt -}}
{{- $_ := set $user "closed" (omit $names $slots.slot | values | first) -}}
{{- end -}}
{{- end -}}
{{- toJson $users -}}
{{- end }}

{{/* The password with which standbys read this service, or nothing. They have its auth.seed, and no rotation changes that. */}}
{{- define "kafka.mirrorPassword" -}}
{{- if and .Values.standby.allowed .Values.auth.seed }}{{ include "kit.made" (dict "context" . "key" "mirror") }}{{ end -}}
{{- end }}

{{/* A line "LOGIN PASSWORD" for each login that must work. */}}
{{- define "kafka.logins" -}}
{{- range include "kafka.users" . | fromJsonArray }}{{ range $login, $password := .logins }}{{ println $login $password }}{{ end }}{{ end -}}
{{- with include "kafka.mirrorPassword" . }}{{ println "anywhere.mirror" . }}{{ end -}}
{{- end }}

{{/* The declarations of a login's permissions and quotas. Takes (dict "login" … "user" …). */}}
{{- define "kafka.grants" -}}
{{- $all := list "*" -}}
{{- $level := get (dict
  "read" (dict "topic" "read,describe_configs" "group" "read" "id" "write" "groups" $all)
  "write" (dict "topic" "read,write,describe_configs" "group" "read" "id" "write" "groups" $all "transactions" $all)
  "owner" (dict "topic" "all" "group" "all" "id" "all" "groups" $all "transactions" $all)
) (default "write" .user.access) -}}
{{- with .user.may }}{{ $level = dict "topic" (join "," .) "group" "read" "id" "write" }}{{ end -}}
{{- range dig "topics" $all .user }}
allow {{ $.login }} topic {{ . }} {{ $level.topic }}
{{- end }}
{{- range dig "groups" (default list $level.groups) .user }}
allow {{ $.login }} group {{ . }} {{ $level.group }}
{{- end }}
{{- range dig "transactions" (default list $level.transactions) .user }}
allow {{ $.login }} transactional-id {{ . }} {{ $level.id }}
{{- end }}
{{- range $key, $rate := pick .user "producerByteRate" "consumerByteRate" }}
quota {{ $.login }} {{ snakecase $key }} {{ int64 $rate }}
{{- end }}
{{- end }}
