{{- define "rabbitmq.settings" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int -}}
default_queue_type: quorum
anonymous_login_user: none
cluster_name: {{ include "common.fullname" . }}.{{ .Release.Namespace }}
queue_leader_locator: balanced
{{- /* Many clients declare such queues by default. */}}
deprecated_features.permit.transient_nonexcl_queues: true
{{- /* A queue that was declared while a server was missing gets its copies later. */}}
quorum_queue.continuous_membership_reconciliation.enabled: true
quorum_queue.continuous_membership_reconciliation.target_group_size: 3
{{- /* By default a lost server is waited for a minute. */}}
net_ticktime: 15
{{- /* The server sees the memory of the node, not the container's limit. The Raft log is held in memory too. */}}
total_memory_available_override_value: {{ $memory }}MiB
raft.wal_max_size_bytes: {{ mul (min 512 (div $memory 8)) 1048576 | quote }}
disk_free_limit.absolute: {{ min 2048 (div $memory 2) }}MiB
log.console: true
log.console.use_colors: "off"
log.file: false
{{- if .Values.tls.enabled }}
listeners.ssl.default: 5671
ssl_options.certfile: /tls/server.pem
ssl_options.keyfile: /tls/server.pem
ssl_options.verify: verify_none
ssl_options.fail_if_no_peer_cert: false
{{- end }}
{{- end }}

{{- define "rabbitmq.server" -}}
title: RabbitMQ
uid: 999
tagSuffix: -management
data: /var/lib/rabbitmq
ports:
  - {name: amqp, port: 5672}
  {{- if .Values.tls.enabled }}
  - {name: amqps, port: 5671}
  {{- end }}
  - {name: management, port: 15672}
innerPorts:
  - {name: epmd, port: 4369}
  - {name: empty, port: 4370}
  - {name: distribution, port: 25672}
  {{- /* rabbitmqctl listens on one of these, and the other servers send their part of a list there. */}}
  {{- range untilStep 35672 35683 1 }}
  - {name: cli-{{ . }}, port: {{ . }}}
  {{- end }}
alivePort: management
metrics: {port: 15692}
secrets: [admin-password, cookie]
container:
  command: [bash, /settings/start.sh]
  env:
    - {name: RABBITMQ_NODENAME, value: "rabbit@$(POD_NAME).$(DOMAIN)"}
    - {name: RABBITMQ_USE_LONGNAME, value: "true"}
    - {name: RABBITMQ_CONFIG_FILES, value: /tmp/conf.d}
    - {name: RABBITMQ_ENABLED_PLUGINS_FILE, value: /settings/enabled_plugins}
    {{- /* Erlang sizes a table by the limit of open files, which some runtimes set to a billion. */}}
    - {name: ERL_MAX_PORTS, value: "65536"}
  lifecycle:
    preStop:
      exec:
        command: [bash, /settings/stop.sh]
files:
  enabled_plugins: "[rabbitmq_management, rabbitmq_peer_discovery_k8s{{ if .Values.metrics.enabled }}, rabbitmq_prometheus{{ end }}].\n"
  rabbitmq.conf: |
    {{- range $name, $value := mergeOverwrite (include "rabbitmq.settings" . | fromYaml) .Values.settings.extra }}
    {{ $name }} = {{ include "common.setting" $value }}
    {{- end }}
binding:
  entries:
    uri: "amqp://{userinfo}@{host}:{port}"
    virtual-host: /
    {{- if .Values.tls.enabled }}
    tls-uri: "amqps://{userinfo}@{host}:5671"
    {{- end }}
refusals:
  {{- if lt (include "common.mebibytes" .Values.resources.memory | int) 384 }}
  - resources.memory is {{ .Values.resources.memory }}, but a server needs at least 384Mi.
  {{- end }}
  {{- $least := min 4096 (include "common.mebibytes" .Values.resources.memory) }}
  {{- include "common.refuseSmall" (dict "size" .Values.persistence.size "path" "persistence.size" "least" (print $least "Mi")) }}
  {{- range include "kit.users" . | fromJsonArray }}{{ if eq .name "admin" }}
  - The user admin is the chart's own. Choose another name.
  {{- end }}{{ end }}
  {{- range keys .Values.settings.extra }}
  {{- if regexMatch "^(default_(user|pass|vhost|permissions)|listeners|management[.](tcp|listener|path_prefix)|prometheus[.]tcp|cluster_formation|distribution|auth_backends|load_definitions|definitions)([.]|_tags|$)" . }}
  - settings.extra must not contain {{ . }}, which the chart depends on. Remove it.
  {{- end }}
  {{- end }}
{{- end }}
{{ include "kit.server" (dict "context" . "server" (include "rabbitmq.server" .)) }}
