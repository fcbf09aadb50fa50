{{- define "kafka.declarations" -}}
cluster-wide min.insync.replicas {{ ternary 2 1 (ge (int .Values.replicas) 3) }}
{{- if .Values.standby.allowed }}
owner {{ .Values.auth.username }}
{{- end }}
{{- if eq .Values.auth.mechanism "SCRAM-SHA-512" }}
user {{ .Values.auth.username }} password
{{- end }}
{{- range .Values.users }}
user {{ .name }} user-{{ .name }}
{{- $user := .name }}
{{- $may := .may }}
{{- range .topics }}
allow {{ $user }} topic {{ . }} {{ join "," $may }}
{{- end }}
{{- range .groups }}
allow {{ $user }} group {{ . }} read
{{- end }}
{{- range .transactions }}
allow {{ $user }} transactional-id {{ . }} write
{{- end }}
{{- end }}
{{- range .Values.topics.declared }}
topic {{ .name }} {{ default $.Values.topics.partitions .partitions | int }} {{ default (ternary 3 1 (ge (int $.Values.replicas) 3)) .replicas | int }}
{{- range $name, $value := .settings }} {{ $name }}={{ if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- define "kafka.declareEnv" -}}
{{- $users := list -}}
{{- range .Values.users }}{{ $users = append $users (include "kafka.userPassword" (dict "context" $ "name" .name)) }}{{ end -}}
- {name: SERVERS, value: "{{ include "kafka.nodes" (dict "context" . "port" 9094) }}"}
- {name: PASSWORDS, value: {{ include "common.checksum" (cat (include "kafka.password" .) (include "kafka.internalPassword" .) (join " " $users)) }}}
- {name: SCRIPT_CHECKSUM, value: {{ include "common.checksum" (.Files.Get "files/declare.sh") }}}
- name: DECLARATIONS
  value: |
    {{- include "kafka.declarations" . | nindent 4 }}
{{- end }}
{{ include "kit.job" (dict "context" . "component" "declare" "uid" 1000 "memory" "256Mi" "folder" "/etc/kafka" "command" "[bash, /etc/kafka/settings/declare.sh]" "env" (include "kafka.declareEnv" .)) }}
