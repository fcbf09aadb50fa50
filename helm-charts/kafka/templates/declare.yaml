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
{{- end }}
{{- range .Values.topics.declared }}
topic {{ .name }} {{ default $.Values.topics.partitions .partitions | int }} {{ default (ternary 3 1 (ge (int $.Values.replicas) 3)) .replicas | int }}
{{- $topic := .name }}
{{- range $name, $value := .settings }}
setting {{ $topic }} {{ $name }}={{ if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}
{{- end }}
{{- $users := list -}}
{{- range .Values.users }}{{ $users = append $users (include "kafka.userPassword" (dict "context" $ "name" .name)) }}{{ end -}}
{{- define "kafka.declarePod" -}}
{{- include "common.pod" (dict "context" .context "uid" 1000) }}
containers:
  - name: declare
    {{- include "common.containerImage" (dict "context" .context) | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- include "common.containerSecurity" .context | nindent 4 }}
    command: [bash, /etc/kafka/settings/declare.sh]
    env:
      - {name: SERVERS, value: "{{ include "kafka.nodes" (dict "context" .context "port" 9094) }}"}
      - {name: PASSWORDS, value: {{ .passwords }}}
      - name: DECLARATIONS
        value: |
          {{- include "kafka.declarations" .context | nindent 10 }}
    resources:
      requests: {cpu: 50m, memory: 256Mi}
      limits: {memory: 256Mi}
    volumeMounts:
      - {name: settings, mountPath: /etc/kafka/settings, readOnly: true}
      - {name: auth, mountPath: /etc/kafka/auth, readOnly: true}
      - {name: tmp, mountPath: /tmp}
volumes:
  - name: settings
    configMap:
      name: {{ include "common.fullname" .context }}
  - name: auth
    secret:
      secretName: {{ include "common.keptName" .context }}
      defaultMode: 0440
  - name: tmp
    emptyDir: {sizeLimit: 64Mi}
{{- end }}
{{- $passwords := include "common.checksum" (cat (include "kafka.password" .) (include "kafka.internalPassword" .) (join " " $users)) -}}
{{ include "common.job" (dict "context" . "component" "declare" "pod" (include "kafka.declarePod" (dict "context" . "passwords" $passwords))) }}
