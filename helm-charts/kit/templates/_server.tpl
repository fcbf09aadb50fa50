{{/* A new secret. From auth.seed it is the same under any name, so that it fits the files of a restored copy. Takes (dict "context" $ "key" …). */}}
{{- define "kit.made" -}}
{{- with .context.Values.auth.seed }}{{ printf "%s/%s" $.key . | sha256sum | trunc 24 }}{{ else }}{{ randAlphaNum 24 }}{{ end -}}
{{- end }}

{{/* A secret that is generated once and kept. Takes (dict "context" $ "key" "admin-password"); auth.adminPassword can then give it. */}}
{{- define "kit.secret" -}}
{{- $name := .key | replace "-" "_" | camelcase | untitle -}}
{{- include "common.secretValue" (merge (dict "given" (get .context.Values.auth $name) "fixed" (print "auth." $name) "new" (include "kit.made" .)) .) -}}
{{- end }}

{{/* A JSON list of the databases' names, auth.database first; empty for a chart without that value. */}}
{{- define "kit.databases" -}}
{{- $names := list .Values.auth.database -}}
{{- range .Values.databases -}}
{{- if has .name $names }}{{ fail (printf "\n\nThe database %s is declared twice.\n" .name) }}{{ end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- range .Values.logins }}{{ if . }}{{ $names = append $names .database }}{{ end }}{{ end -}}
{{- compact $names | uniq | toJson -}}
{{- end }}

{{/*
A JSON list of all users, that of auth.username first. Each has the keys of its entry, "access", "database", "login" and "password" as its
binding has them, "logins" (dict LOGIN PASSWORD) with all that must work, and "kept", its password before any rotation.
*/}}
{{- define "kit.users" -}}
{{- $listed := prepend (default list .Values.users) (dict "name" .Values.auth.username "access" "owner") -}}
{{- range $name, $entry := .Values.logins -}}
{{- if and $entry $entry.app }}{{ $listed = append $listed (dict "name" $name "access" "owner" "database" $entry.database) }}{{ end -}}
{{- end -}}
{{- $databases := include "kit.databases" . | fromJsonArray -}}
{{- $found := list -}}
{{- $taken := dict -}}
{{- range $listed -}}
{{- $user := merge (dict "suffix" (replace "_" "-" .name)) . (dict "access" "write" "database" (default "" $.Values.auth.database)) -}}
{{- if and $user.database (not (has $user.database $databases)) }}{{ fail (printf "\n\nThe user %s needs the database %s. Add it to databases.\n" .name $user.database) }}{{ end -}}
{{- if hasKey $taken $user.suffix }}{{ fail (printf "\n\nThe user %s is declared twice. Hyphens and underscores count as the same.\n" .name) }}{{ end -}}
{{- $_ := set $taken $user.suffix true -}}
{{- /* After a leak the portal sets a seed, so that a user who is created again does not get a former password. */ -}}
{{- $new := include "kit.made" (dict "context" $ "key" (print "user-" .name (include "common.rotated" (dict "context" $ "key" "seed" "password" "")))) -}}
{{- $kept := include "common.secretValue" (ternary (dict "context" $ "key" "password" "given" $.Values.auth.password) (dict "context" $ "key" (print "user-" .name) "new" $new) (empty $found)) -}}
{{- $slots := dict "slot" "a" "password" $kept "open" (dict "a" $kept) -}}
{{- if $.Values.logins }}{{ $slots = include "common.logins" (dict "context" $ "name" .name "password" $kept) | fromJson }}{{ end -}}
{{- $names := dict "a" .name "b" (print .name "_b") -}}
{{- $logins := dict -}}
{{- range $slot, $password := $slots.open }}{{ $_ := set $logins (get $names $slot) $password }}{{ end -}}
{{- $found = append $found (merge (dict "kept" $kept "login" (get $names $slots.slot) "password" $slots.password "logins" $logins) $user) -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/* All objects of a server. Takes (dict "context" $ "server" (include "NAME.server" $)), its description. */}}
{{- define "kit.server" -}}
{{- $root := .context -}}
{{- $values := $root.Values -}}
{{- $server := include "kit.description" . | fromJson -}}
{{- range list "uid" "ports" "container" }}{{ if not (get $server .) }}{{ fail (printf "\n\nThe description of the server has no %s.\n" .) }}{{ end }}{{ end -}}
{{- $part := dict "context" $root "title" (default $root.Chart.Name $server.title) "uid" (int $server.uid) "gid" (int $server.gid) "tls" (and $values.tls (include "common.hasTls" $root)) -}}
{{- $fixed := merge (dict "auth.username" $values.auth.username) (default dict $server.fixed) -}}
{{- with $values.auth.database }}{{ $_ := set $fixed "auth.database" . }}{{ end -}}
{{- include "common.refuseMove" $root -}}
{{- include "common.refuseDowngrade" $part -}}
{{- include "common.refuseSkip" $part -}}
{{- include "common.refuseResize" $root -}}
{{- range $server.refusals }}{{ fail (printf "\n\n%s\n" .) }}{{ end -}}
{{- range $path, $value := $fixed -}}
{{- include "common.refuseChange" (dict "context" $root "key" $path "path" $path "value" $value "why" "the data depends on it. Keep the value, or install under another name and copy the data.") -}}
{{- end -}}
{{- if not $server.shrinks -}}
{{- include "common.refuseShrink" (merge (dict "replicas" $values.replicas "most" 9 "why" "the others would miss the removed servers and their data." "way" "Keep their number, or install under another name and copy the data.") $part) -}}
{{- end -}}

{{- $users := include "kit.users" $root | fromJsonArray -}}
{{- $declared := "" -}}
{{- range include "kit.databases" $root | fromJsonArray }}{{ $declared = printf "%sdatabase %s\n" $declared . }}{{ end -}}
{{- $secrets := deepCopy (default dict $server.secretFiles) -}}
{{- range $number, $user := $users -}}
{{- $_ := set $secrets (ternary "password" (print "user-" .name) (eq $number 0)) .kept -}}
{{- range $login, $password := .logins }}{{ $declared = printf "%slogin %s %s %s %s %s\n" $declared $login $password $user.name $user.access $user.database }}{{ end -}}
{{- end -}}
{{- range $server.declarations }}{{ $declared = print $declared . "\n" }}{{ end -}}
{{- $_ := set $secrets "declarations" $declared -}}
{{- range $server.secrets }}{{ $_ := set $secrets . (include "kit.secret" (dict "context" $root "key" .)) }}{{ end -}}
{{ include "kit.keptSecret" (merge (dict "texts" $secrets "remember" $fixed) $part) }}

{{- $binding := default dict $server.binding -}}
{{- $type := default $root.Chart.Name $binding.type -}}
{{- range $number, $user := $users }}
{{- $entries := dict "host" (include "common.host" $root) "port" (toString (first $server.ports).port) "username" .login "password" .password }}
{{- with .database }}{{ $_ := set $entries "database" . }}{{ end }}
{{- $known := merge (dict "userinfo" (print (urlquery .login) ":" (urlquery .password))) (omit $entries "password") }}
{{- range $key, $text := merge (dict) (default dict $binding.entries) (dict "uri" (print $type "://{userinfo}@{host}:{port}" (empty .database | ternary "" "/{database}"))) }}
{{- range $name, $value := $known }}{{ $text = replace (printf "{%s}" $name) $value (toString $text) }}{{ end }}
{{- $_ := set $entries $key $text }}
{{- end }}
{{- if $part.tls }}{{ $_ := set $entries "ca.crt" (include "common.authorityCertificate" $root) }}{{ end }}
---
{{ include "common.binding" (dict "context" $root "type" $type "suffix" (ternary .suffix "" (gt $number 0)) "entries" $entries) }}
{{- end }}
---
{{ include "kit.configMap" (merge (dict "texts" (merge (dict "replicas" (toString $values.replicas)) (default dict $server.files) (default dict $server.liveFiles))) $part) }}

{{- $ports := list }}{{ $named := dict }}{{ $clients := list }}{{ $inner := list }}
{{- range concat $server.ports (default list $server.innerPorts) }}
{{- $ports = append $ports (dict "name" .name "containerPort" .port) }}
{{- $_ := set $named .name .port }}
{{- $inner = append $inner .name }}
{{- end }}
{{- range $server.ports }}{{ $clients = append $clients (default .name .target) }}{{ end }}
{{- if ne (toString $server.service) "false" }}
---
{{ include "common.clientService" (merge (dict "ports" $server.ports) (default dict $server.service) $part) }}
{{- end }}
---
{{ include "kit.network" (merge (dict "named" $named "ports" $clients "inner" $inner "keep" $server.keepsNames) $part) }}

{{- $env := list (dict "name" "NAME" "value" (include "common.fullname" $root)) (dict "name" "DOMAIN" "value" (include "common.podDomain" $part)) (dict "name" "HOST" "value" (include "common.host" $root)) (dict "name" "HOME" "value" "/tmp") }}
{{- $env = concat $env (default list $server.env) }}
{{- $podEnv := concat (fromYamlArray "[{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]") $env }}
{{- $options := ($root.Files.Get "package.yaml" | fromYaml).server | default dict }}
{{- $shell := default "sh" $options.shell }}
{{- $verbs := ternary "verbs.py" "verbs.sh" (eq $shell "python3") }}
{{- $probe := dict "context" $root "command" (list $shell (print "/settings/" $verbs) "probe") }}
{{- $repeats := and (has "probe" (default list $options.verbs)) ($values.clientProbe).enabled }}
{{- $sidecars := default list $server.sidecars }}
{{- with $values.tools }}
{{- $tools := dict "name" "tools" "image" .image "resources" .resources "command" (list "sh" "-c" "trap exit TERM; while :; do sleep 3600 & wait; done") }}
{{- if $repeats }}{{ $_ := set $tools "livenessProbe" (include "common.repeatedProbe" $probe | fromJson) }}{{ end }}
{{- $sidecars = append $sidecars $tools }}
{{- else }}
{{- if $repeats }}{{ $_ := set $server "probe" (pick $probe "command") }}{{ end }}
{{- end }}
{{- if and $server.metrics $values.metrics.enabled }}
{{- $port := dict "name" "metrics" "containerPort" $server.metrics.port }}
{{- with $server.metrics.exporter }}
{{- $sidecars = append $sidecars (merge (dict "name" "metrics" "ports" (list $port)) . (pick $values.metrics "image" "resources")) }}
{{- else }}{{ $ports = append $ports $port }}{{ end }}
{{- end }}
{{- $image := merge (dict) $values.image (dict "tag" (print $values.serverVersion (default "" $server.tagSuffix))) }}
{{- range concat (list $server.container) $sidecars (default list $server.initContainers) }}
{{- $_ := set (set . "image" (default $image .image)) "env" (concat $podEnv (default list .env)) }}
{{- end }}
{{- $_ := merge $server.container (dict "ports" $ports) }}
{{- $started := toJson $server.files }}
{{- range $path, $_ := $root.Files.Glob "files/*" }}{{ if not (hasPrefix "verbs." (base $path)) }}{{ $started = print $started ($root.Files.Get $path) }}{{ end }}{{ end }}
{{- $_ := merge $server (dict "tls" $part.tls "restartsOn" (dict "configuration" $started)) }}
{{- $_ := set $server "sidecars" $sidecars }}
{{- $_ := set $server "mounts" (append (default list $server.mounts) (dict "name" "binding" "mountPath" "/binding" "readOnly" true)) }}
{{- $_ := set $server "volumes" (append (default list $server.volumes) (dict "name" "binding" "secret" (dict "secretName" (include "common.bindingName" $root) "defaultMode" 288))) }}
---
{{ include "kit.statefulSet" (dict "context" $root "server" $server) }}

{{- $script := $root.Files.Get (print "files/" $verbs) }}
{{- $client := merge (dict "image" (default $image ($values.tools).image) "memory" (default "128Mi" $server.jobMemory)) $part }}
{{- if has "declare" (default list $options.verbs) }}
{{- $own := list (dict "name" "REPLICAS" "value" (toString $values.replicas)) (dict "name" "CHECKSUM" "value" (cat $script (toJson $secrets) | sha256sum | trunc 10)) }}
---
{{ include "kit.job" (merge (dict "component" "declare" "command" (toJson (list $shell (print "/settings/" $verbs) "declare")) "env" (concat $env $own | toYaml)) $client) }}
{{- end }}
---
{{ include "common.testPod" (merge (dict "script" (default (printf "%s -c \"$SCRIPT\" verbs probe" $shell) $server.test) "env" (append $env (dict "name" "SCRIPT" "value" (replace "$" "$$" $script)))) $client) }}
{{- if $server.metrics }}{{ include "common.monitoring" (dict "context" $root "path" $server.metrics.path) }}{{ end }}
{{- end }}

{{- define "kit.notes" -}}
{{ .Chart.Name }} {{ .Values.serverVersion }} is starting at {{ include "common.host" . }}. The Secret {{ include "common.bindingName" . }} has its login:

  kubectl -n {{ .Release.Namespace }} get secret {{ include "common.bindingName" . }} -o jsonpath='{.data.uri}' | base64 -d

Uninstalling keeps the claims data-{{ include "common.fullname" . }}-… and the Secret {{ include "common.keptName" . }}: reinstalling under the same name reuses the data and the passwords.
{{- end }}
