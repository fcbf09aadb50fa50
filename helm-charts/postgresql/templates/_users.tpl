{{/* "true" when the Job `declare` is rendered. Once it has run, it stays, since it also drops what is no longer listed. */}}
{{- define "postgresql.declares" -}}
{{- if or .Values.users .Values.databases .Values.logins .Values.extensions (include "common.remembered" (dict "context" . "key" "declares")) }}true{{ end -}}
{{- end }}

{{/* A JSON list of the databases' names, auth.database first. That of a binding's login stays while the login does. */}}
{{- define "postgresql.databases" -}}
{{- $names := list .Values.auth.database -}}
{{- range .Values.databases -}}
{{- if has .name $names }}{{ fail (printf "\n\nThe database %s is declared twice.\n" .name) }}{{ end -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- range .Values.logins }}{{ if and . .database }}{{ $names = append $names .database }}{{ end }}{{ end -}}
{{- uniq $names | toJson -}}
{{- end }}

{{/*
A JSON list of all users, that of auth.username first. Each has name, database, access, the keys of common.logins, and
"login", the name of the role in its binding. "kept" is its password before any rotation.
*/}}
{{- define "postgresql.users" -}}
{{- $main := .Values.auth -}}
{{- $listed := prepend .Values.users (dict "name" $main.username "access" "main") -}}
{{- range $name, $entry := .Values.logins -}}
{{- if and $entry $entry.app }}{{ $listed = append $listed (dict "name" $name "access" "owner" "database" $entry.database) }}{{ end -}}
{{- end -}}
{{- $databases := include "postgresql.databases" . | fromJsonArray -}}
{{- $seed := include "common.rotated" (dict "context" . "key" "seed" "password" (include "postgresql.adminPassword" .)) -}}
{{- $found := list -}}
{{- $taken := dict -}}
{{- range $listed -}}
{{- $user := dict "name" .name "access" (default "write" .access) "database" (default $main.database .database) "suffix" (replace "_" "-" .name) -}}
{{- if not (has $user.database $databases) }}{{ fail (printf "\n\nThe user %s needs the database %s. Add it to databases.\n" .name $user.database) }}{{ end -}}
{{- if hasKey $taken $user.suffix }}{{ fail (printf "\n\nThe user %s is declared twice. Hyphens and underscores count as the same.\n" .name) }}{{ end -}}
{{- $_ := set $taken $user.suffix true -}}
{{- $kept := include "postgresql.password" $ -}}
{{- if $found }}{{ $kept = include "common.secretValue" (dict "context" $ "key" (printf "user-%s" .name) "new" (printf "%s of %s" .name $seed | sha256sum | trunc 24)) }}{{ end -}}
{{- $user = merge $user (include "common.logins" (dict "context" $ "name" .name "password" $kept) | fromJson) -}}
{{- $found = append $found (merge $user (dict "kept" $kept "login" (eq $user.slot "a" | ternary .name (printf "%s_b" (trunc 61 .name))))) -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{/* The lines that files/declare.sh reads. */}}
{{- define "postgresql.declarations" -}}
database {{ .Values.auth.database }} {{ .Values.auth.username }}
{{- range include "postgresql.databases" . | fromJsonArray | rest }}
database {{ . }} {{ . }}_owner
{{- end }}
{{- range .Values.extensions }}
extension {{ . }}
{{- end }}
{{- range include "postgresql.users" . | fromJsonArray }}
user {{ .name }} {{ .database }} {{ .access }}
login {{ .name }} {{ .name }} {{ get .open "a" }}
{{- if hasKey $.Values.logins .name }}
login {{ trunc 61 .name }}_b {{ .name }} {{ get .open "b" }}
{{- end }}
{{- end }}
{{ end }}

{{- define "postgresql.declarePod" -}}
{{ include "common.pod" (dict "context" . "uid" 999) }}
containers:
  - name: declare
    {{- include "postgresql.serverImage" (dict "context" .) | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- include "common.containerSecurity" . | nindent 4 }}
    command: [bash, /etc/postgresql/conf/declare.sh, all]
    env:
      - {name: PGHOST, value: {{ include "common.host" . }}}
      - {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" .) }}}
      {{- if and (not (include "postgresql.hasPatroni" .)) (include "common.remembered" (dict "context" . "key" "follows")) }}
      - {name: PROMOTES, value: "yes"}
      {{- end }}
      - {name: CHECKSUM, value: {{ include "common.checksum" (cat (include "postgresql.declarations" .) (include "postgresql.adminPassword" .) (.Files.Get "files/declare.sh")) }}}
    resources:
      requests: {cpu: 10m, memory: 48Mi}
      limits: {memory: 48Mi}
    volumeMounts:
      - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
      - {name: auth, mountPath: /etc/postgresql/auth, readOnly: true}
volumes:
  - name: configuration
    configMap:
      name: {{ include "common.fullname" . }}
  - name: auth
    secret:
      secretName: {{ include "common.keptName" . }}
      defaultMode: 0440
{{- end }}
