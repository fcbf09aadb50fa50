{{/* standalone, replication or cluster. */}}
{{- define "valkey.topology" -}}
{{- if .Values.cluster.enabled }}cluster{{ else if gt (int .Values.replicas) 1 }}replication{{ else }}standalone{{ end -}}
{{- end }}

{{/* "true" for a primary with replicas and sentinels. */}}
{{- define "valkey.replicated" -}}
{{- if eq (include "valkey.topology" .) "replication" }}true{{ end -}}
{{- end }}

{{/* The cluster bus port. It differs per release, since a deleted pod's address may soon be reused by another release. */}}
{{- define "valkey.busPort" -}}
{{- add 21000 (mod (printf "%s/%s" .Release.Namespace (include "common.fullname" .) | adler32sum | int64) 9000) -}}
{{- end }}

{{/* How many replicas a primary needs to accept a write. In a cluster one may be down. */}}
{{- define "valkey.replicasToWrite" -}}
{{- $wanted := int .Values.settings.replicasToWrite -}}
{{- if .Values.cluster.enabled }}{{ $wanted = min $wanted (sub (int .Values.cluster.copies) 1 | max 0) }}{{ end -}}
{{- $wanted -}}
{{- end }}

{{- define "valkey.password" -}}
{{- include "common.secretValue" (dict "context" . "key" "password" "given" .Values.auth.password) -}}
{{- end }}

{{/* Passwords that were not set are derived from this one. Running servers know no other. */}}
{{- define "valkey.internalPassword" -}}
{{- include "common.secretValue" (dict "context" . "key" "internal-password" "given" .Values.auth.internalPassword "fixed" "auth.internalPassword") -}}
{{- end }}

{{/* The password of the internal users: "node" or "watch", and of the clients of the "sentinel". Takes context and "of". */}}
{{- define "valkey.ownPassword" -}}
{{- $made := printf "%s of %s" .of (include "valkey.internalPassword" .context) | sha256sum | trunc 32 -}}
{{- include "common.secretValue" (dict "context" .context "key" (printf "%s-password" .of) "given" "" "new" $made) -}}
{{- end }}

{{- define "valkey.ownPasswords" -}}
{{- range list "node" "watch" "sentinel" }}{{ include "valkey.ownPassword" (dict "context" $ "of" .) }} {{ end -}}
{{- end }}

{{/* The password of one of .Values.users: that of the Secret it names, or else the kept one, or else a new one. Takes context and user. */}}
{{- define "valkey.userPassword" -}}
{{- $given := "" -}}
{{- with .user.passwordSecret -}}
{{- $found := lookup "v1" "Secret" $.context.Release.Namespace . | default dict -}}
{{- $given = dig "data" "password" "" $found | b64dec -}}
{{- if and (not $given) (include "common.reached" $.context.Release.Namespace) -}}
{{- fail (printf "\n\nThe user %s gets its password from the Secret %s, which is not in the namespace %s or has no key \"password\". Create it first.\n" $.user.name . $.context.Release.Namespace) -}}
{{- end -}}
{{- end -}}
{{- $made := printf "user %s of %s" .user.name (include "valkey.internalPassword" .context) | sha256sum | trunc 32 -}}
{{- include "common.secretValue" (dict "context" .context "key" (printf "user-%s" .user.name) "given" $given "new" $made) -}}
{{- end }}

{{/* A user's permissions as ACL rules: read, write and admin expand to the usual ones. */}}
{{- define "valkey.commands" -}}
{{- $known := dict
  "read" "+@read +@connection +@pubsub -@dangerous"
  "write" "+@read +@write +@connection +@transaction +@pubsub +eval +evalsha +eval_ro +evalsha_ro +script|load +script|exists -@dangerous"
  "admin" "+@all" -}}
{{- get $known . | default . -}}
{{- end }}

{{/* The commands that every cluster client needs to find the server of a key. */}}
{{- define "valkey.clusterCommands" -}}
+info +cluster|slots +cluster|shards +cluster|nodes
{{- end }}

{{/* The hashes of a user's passwords, of which it has two during a rotation. Takes what common.logins takes. */}}
{{- define "valkey.hashes" -}}
{{- range (include "common.logins" . | fromJson).open }} #{{ sha256sum . }}{{ end -}}
{{- end }}

{{/* "true" when a Job applies the users. Once it has run, it stays, since it also removes those that are no longer listed. */}}
{{- define "valkey.declares" -}}
{{- if or .Values.users .Values.logins (include "common.remembered" (dict "context" . "key" "declares")) }}true{{ end -}}
{{- end }}

{{/* The Service with the release's own name, and NAME-public if only TLS may come from outside. Takes the component that they lead to. */}}
{{- define "valkey.clientServices" -}}
{{- $root := .context -}}
{{- $name := include "common.fullname" $root -}}
{{- $named := printf "name: %s\n" (include "common.componentName" .) -}}
{{- $ports := list (dict "name" "valkey" "port" 6379) -}}
{{- if include "common.hasTls" $root }}{{ $ports = append $ports (dict "name" "tls" "port" 6380) }}{{ end -}}
{{- $service := $root.Values.service -}}
{{- if and $root.Values.tls.required (ne $service.type "ClusterIP") -}}
{{ include "common.clientService" (merge (dict "ports" (rest $ports)) .) | replace $named (printf "name: %s-public\n" $name) }}
---
{{ $service = dict -}}
{{- end -}}
{{ include "common.clientService" (merge (dict "ports" $ports "service" $service) .) | replace $named (printf "name: %s\n" $name) }}
{{- end }}

{{/*
The ACL users, with password hashes only. The servers and sentinels connect to each other as anywhere-node; anywhere-watch reads
status information and no keys.
*/}}
{{- define "valkey.users" -}}
{{- $root := . -}}
{{- if ne .Values.auth.username "default" }}
user default off
{{- end }}
user {{ .Values.auth.username }} on{{ include "valkey.hashes" (dict "context" . "name" .Values.auth.username "password" (include "valkey.password" .)) }} ~* &* +@all
user anywhere-node on #{{ include "valkey.ownPassword" (dict "context" . "of" "node") | sha256sum }} ~* &* -@all +@connection +psync +replconf +replicaof +slaveof +info +role +publish +subscribe +multi +exec +config|rewrite +config|set +script|kill +acl|load +acl|setuser +acl|deluser +acl|users +bgsave +lastsave +restore{{ if .Values.cluster.enabled }} +cluster +asking +readonly +config|get +migrate +restore-asking{{ end }}
user anywhere-watch on #{{ include "valkey.ownPassword" (dict "context" . "of" "watch") | sha256sum }} -@all +ping +info +cluster|info +client|setname +latency|latest +latency|histogram +slowlog|len +select +quit
{{- range $user := .Values.users }}
user {{ $user.name }} on{{ include "valkey.hashes" (dict "context" $root "name" $user.name "password" (include "valkey.userPassword" (dict "context" $root "user" $user))) }}
{{- range $user.keys }} ~{{ . }}{{ end }}
{{- range $user.channels }} &{{ . }}{{ end }} -@all {{ include "valkey.commands" (default "write" $user.commands) }}{{ if $root.Values.cluster.enabled }} {{ include "valkey.clusterCommands" . }}{{ end }}
{{- end }}
{{- end }}

{{- define "valkey.maxMemory" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int64 -}}
{{- default (printf "%dmb" (div (mul $memory 3) 4)) .Values.settings.maxMemory -}}
{{- end }}

{{/* valkey.conf without what the start script adds. Nothing here may depend on the number of servers, only on whether there are more than one. */}}
{{- define "valkey.configuration" -}}
{{- $own := dict
  "bind" "* -::*"
  "port" 6379
  "protected-mode" "no"
  "dir" "/data"
  "aclfile" "/auth/users.acl"
  "databases" (int .Values.settings.databases)
  "maxmemory" (include "valkey.maxMemory" .)
  "maxmemory-policy" .Values.settings.evictionPolicy
  "appendonly" "yes"
  "appendfsync" .Values.settings.fsync
  "tcp-keepalive" 60
-}}
{{- if include "common.hasTls" . -}}
{{- $own = merge $own (dict "tls-port" 6380 "tls-cert-file" "/tls/server.pem" "tls-key-file" "/tls/server.pem" "tls-auth-clients" "no") -}}
{{- end -}}
{{- if .Values.cluster.enabled -}}
{{- $own = merge $own (dict "cluster-enabled" "yes" "cluster-config-file" "nodes.conf" "cluster-node-timeout" (int .Values.settings.downAfter) "cluster-require-full-coverage" "no" "cluster-allow-replica-migration" "no" "cluster-preferred-endpoint-type" "hostname") -}}
{{- end -}}
{{- if ne (include "valkey.topology" .) "standalone" -}}
{{- $own = merge $own (dict "min-replicas-to-write" (include "valkey.replicasToWrite" . | int) "repl-diskless-sync-delay" 0 "repl-timeout" 20 "repl-ping-replica-period" 3) -}}
{{- end -}}
{{- range $name, $value := merge (dict) .Values.settings.extra $own }}
{{ $name }} {{ if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else if kindIs "bool" $value }}{{ ternary "yes" "no" $value }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}

{{/* Files of the kept Secret as a volume "auth". Takes context and "keys". */}}
{{- define "valkey.auth" -}}
- name: auth
  secret:
    secretName: {{ include "common.keptName" .context }}
    defaultMode: 0440
    items:
      {{- range .keys }}
      - {key: {{ . }}, path: {{ . }}}
      {{- end }}
{{- end }}

{{- define "valkey.env" -}}
- {name: TOPOLOGY, value: {{ include "valkey.topology" . }}}
- {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" .) }}}
- {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
{{- if .Values.cluster.enabled }}
- {name: BUS, value: {{ include "valkey.busPort" . | quote }}}
- {name: COPIES, value: {{ .Values.cluster.copies | quote }}}
- {name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
{{- end }}
{{- end }}
