{{/* What each level of access may publish. Everybody may subscribe to everything. */}}
{{- define "nats.permissions" -}}
read:
  allow: [$JS.API.INFO, $JS.API.STREAM.NAMES, $JS.API.STREAM.LIST, $JS.API.STREAM.INFO.*, $JS.API.STREAM.MSG.GET.*, $JS.API.DIRECT.GET.>, $JS.API.CONSUMER.>, $JS.ACK.>, $JS.FC.>]
write:
  deny: [$JS.API.STREAM.CREATE.*, $JS.API.STREAM.UPDATE.*, $JS.API.STREAM.DELETE.*, {{ if not .Values.settings.writersPurge }}$JS.API.STREAM.PURGE.*, {{ end }}$JS.API.STREAM.RESTORE.*, $JS.API.STREAM.MSG.DELETE.*, $JS.API.STREAM.PEER.>, $JS.API.STREAM.LEADER.>]
{{- end }}

{{- define "nats.users" -}}
{{- $permissions := include "nats.permissions" . | fromYaml -}}
accounts: {APP: {jetstream: enabled, users: [
  {{- range $user := include "kit.users" . | fromJsonArray }}
  {{- range $login, $password := .logins }}
  {user: "{{ $login }}", password: "{{ $password }}"{{ with get $permissions $user.access }}, permissions: {publish: {{ toRawJson . }}}{{ end }}}
  {{- end }}
  {{- end }}
]}}
{{- end }}

{{- define "nats.server" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int64 -}}
{{- $users := include "nats.users" . -}}
title: NATS
uid: 1000
tagSuffix: -alpine
ports: [{name: client, port: 4222}]
innerPorts: [{name: cluster, port: 6222}, {name: monitor, port: 8222}]
fixed: {replicas: {{ .Values.replicas }}}
refusals:
  {{- if lt $memory 64 }}
  - resources.memory is {{ .Values.resources.memory }}, and a server needs at least 64Mi.
  {{- end }}
  {{- if lt (include "common.mebibytes" .Values.persistence.size | int64) 256 }}
  - persistence.size is {{ .Values.persistence.size }}, and a server needs at least 256Mi.
  {{- end }}
container:
  command: [sh, /settings/start.sh]
  env: [{name: GOMEMLIMIT, value: {{ div (mul $memory 8) 10 }}MiB}]
  # A server starts once its streams have caught up, so an update never takes a second copy away.
  startupProbe: {httpGet: {port: monitor, path: /healthz}, periodSeconds: 1, timeoutSeconds: 5, failureThreshold: 3600}
  readinessProbe: {httpGet: {port: monitor, path: "/healthz?js-server-only=true"}, periodSeconds: 5, timeoutSeconds: 5}
  livenessProbe: {httpGet: {port: monitor, path: "/healthz?js-enabled-only=true"}, periodSeconds: 15, timeoutSeconds: 10, failureThreshold: 8}
  lifecycle: {preStop: {exec: {command: [nats-server, --signal, ldm=1]}}}
metrics:
  port: 7777
  exporter:
    args: [-port=7777, -varz, -healthz, -jsz=all, -use_internal_server_name, "http://127.0.0.1:8222"]
    volumeMounts: []
binding:
  entries:
    stream-replicas: "{{ .Values.replicas }}"
    {{- if .Values.tls.enabled }}
    tls-uri: tls://{userinfo}@{host}:{port}
    {{- end }}
files:
  nats.conf: |
    server_name: $POD_NAME
    port: 4222
    http_port: 8222
    max_payload: {{ mul .Values.settings.maxPayloadKiB 1024 }}
    max_connections: {{ int .Values.settings.maxConnections }}
    lame_duck_grace_period: "2s"
    lame_duck_duration: "30s"
    jetstream {
      store_dir: /data
      max_file_store: {{ mul (include "common.mebibytes" .Values.persistence.size) 1048576 9 | float64 | mulf 0.1 | int64 }}
      max_memory_store: {{ mul $memory 262144 }}
      sync_interval: "{{ .Values.settings.sync }}"
    }
    {{- if .Values.tls.enabled }}
    tls {cert_file: "/tls/server.pem", key_file: "/tls/server.pem"}
    allow_non_tls: true
    {{- end }}
    include ../auth/users.conf
    {{- if gt (int .Values.replicas) 1 }}
    include ../auth/cluster.conf
    {{- end }}
secrets: [route-password]
secretFiles:
  # The tag tells the verb declare which users a server has loaded.
  users.conf: |
    server_tags: ["users-{{ sha256sum $users | trunc 10 }}"]
    {{- $users | nindent 4 }}
  {{- $password := include "kit.secret" (dict "context" . "key" "route-password") }}
  cluster.conf: |
    cluster {
      name: "{{ include "common.fullname" . }}"
      port: 6222
      no_advertise: true
      authorization {user: route, password: "{{ $password }}"}
      routes: [
        {{- range include "common.podAddresses" (dict "context" . "replicas" .Values.replicas "port" 6222) | splitList "," }}
        "nats://route:{{ $password }}@{{ . }}"
        {{- end }}
      ]
    }
{{- end }}
{{ include "kit.server" (dict "context" . "server" (include "nats.server" .)) }}
