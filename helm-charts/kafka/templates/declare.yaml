{{- include "kafka.defaults" . -}}
{{- define "kafka.declarations" -}}
cluster-wide min.insync.replicas {{ ternary 2 1 (ge (int .Values.replicas) 3) }}
{{- if include "kafka.mirrorPassword" . }}
user anywhere.mirror
allow anywhere.mirror topic * read,describe_configs
allow anywhere.mirror group * describe
allow anywhere.mirror cluster kafka-cluster describe,describe_configs
{{- end }}
{{- range $number, $user := include "kafka.users" . | fromJsonArray }}
{{- range $login, $_ := .logins }}
{{- if and (not $number) $.Values.standby.allowed }}
owner {{ $login }}
{{- end }}
{{- if or $number (ne $.Values.auth.mechanism "PLAIN") }}
user {{ $login }}
{{- end }}
{{- if $number }}{{ include "kafka.grants" (dict "login" $login "user" $user) }}{{ end }}
{{- end }}
{{- with .closed }}
closed {{ . }} {{ $user.login }}
{{- end }}
{{- with .opening }}
copy {{ $user.login }} {{ . }}
{{- end }}
{{- end }}
{{- range .Values.topics.declared }}
topic {{ .name }} {{ default $.Values.topics.partitions .partitions | int }} {{ default (ternary 3 1 (ge (int $.Values.replicas) 3)) .replicas | int }}
{{- range $name, $value := .settings }} {{ $name }}={{ if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- define "kafka.declareEnv" -}}
- {name: SERVERS, value: "{{ include "kafka.nodes" (dict "context" . "port" 9094) }}"}
- {name: APP_USER, value: {{ quote .Values.auth.username }}}
- {name: PASSWORDS, value: {{ include "common.checksum" (cat (include "kafka.logins" .) (include "kafka.internalPassword" .)) }}}
- {name: SCRIPT_CHECKSUM, value: {{ include "common.checksum" (.Files.Get "files/declare.sh") }}}
- name: DECLARATIONS
  value: |
    {{- include "kafka.declarations" . | nindent 4 }}
{{- end }}
{{ include "kit.job" (dict "context" . "component" "declare" "seconds" (include "kafka.users" . | fromJsonArray | rest | len | mul 60 | add 900) "uid" 1000 "memory" "256Mi" "folder" "/etc/kafka" "command" "[bash, /etc/kafka/settings/declare.sh]" "env" (include "kafka.declareEnv" .)) }}
