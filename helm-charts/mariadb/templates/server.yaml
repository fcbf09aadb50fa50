{{- define "mariadb.server" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int -}}
title: MariaDB
uid: 999
ports: [{name: mysql, port: 3306}]
innerPorts: [{name: galera, port: 4567}, {name: catch-up, port: 4568}, {name: copy, port: 4444}, {name: state, port: 4569}]
binding: {type: mysql}
secrets: [admin-password]
shrinks: true
{{- if gt (int .Values.replicas) 1 }}
service: {selector: {anywhere/role: primary}}
{{- end }}
pod: {serviceAccountName: {{ include "common.fullname" . }}, automountServiceAccountToken: true}
alivePort: state
container:
  command: [bash, /settings/server.sh]
  terminationMessagePolicy: FallbackToLogsOnError
  startupProbe: {tcpSocket: {port: state}, periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 120}
  readinessProbe: {httpGet: {port: state, path: /}, periodSeconds: 2, timeoutSeconds: 5}
metrics:
  port: 9104
  exporter:
    args: [--config.my-cnf=/settings/exporter.cnf, --no-collect.slave_status]
    volumeMounts: [{name: settings, mountPath: /settings, readOnly: true}, {name: tmp, mountPath: /tmp}]
files:
  exporter.cnf: "[client]\nuser = mariadb.exporter\nsocket = /tmp/mariadb.sock\n"
  my.cnf: |
    [mariadbd]
    datadir = /data/mysql
    tmpdir = /data/tmp
    socket = /tmp/mariadb.sock
    pid_file = /tmp/mariadb.pid
    skip_name_resolve
    max_connections = {{ int .Values.settings.maxConnections }}
    max_allowed_packet = 1G
    innodb_buffer_pool_size = {{ min (div $memory 2) (sub $memory 320) }}M
    key_buffer_size = 1M
    aria_pagecache_buffer_size = 16M
    innodb_flush_log_at_trx_commit = 1
    # Galera replicates only InnoDB, so tables of other engines are refused.
    wsrep_mode = STRICT_REPLICATION
    log_bin_trust_function_creators = 1
    binlog_format = ROW
    innodb_autoinc_lock_mode = 2
    read_only = ON
    wsrep_on = ON
    wsrep_provider = /usr/lib/galera/libgalera_smm.so
    wsrep_provider_options = "pc.recovery=false;gcache.recover=yes"
    wsrep_cluster_name = {{ printf "%s/%s" .Release.Namespace (include "common.fullname" .) | sha256sum | trunc 16 }}
    wsrep_sst_method = mariabackup
    wsrep_slave_threads = 4
    wsrep_auto_increment_control = OFF
    {{- if .Values.tls.enabled }}
    ssl_cert = /tls/server.pem
    ssl_key = /tls/server.pem
    require_secure_transport = {{ ternary "ON" "OFF" .Values.tls.required }}
    {{- end }}
    {{- range $name, $value := .Values.settings.extra }}
    {{ $name }} = {{ include "common.setting" $value | quote }}
    {{- end }}
    [mariadb-backup]
    datadir = /data/mysql
    [client]
    socket = /tmp/mariadb.sock
refusals:
  {{- if lt $memory 384 }}
  - resources.memory is {{ .Values.resources.memory }}, but a server needs at least 384Mi.
  {{- end }}
  {{- if lt (include "common.mebibytes" .Values.persistence.size | int) 1024 }}
  - persistence.size is {{ .Values.persistence.size }}, but a server needs at least 1Gi.
  {{- end }}
  {{- range include "kit.users" . | fromJsonArray }}
  {{- if has .name (list "admin" "root" "public") }}
  - The name {{ .name }} is reserved. Give the user another one.
  {{- end }}
  {{- end }}
  {{- range keys .Values.settings.extra }}
  {{- if regexMatch "^(loose_)?(skip_|disable_|enable_)?(datadir|tmpdir|socket|port|bind_address|networking|grant_tables|name_resolve|read_only|binlog_format|lower_case_table_names|require_secure_transport|ssl(_cert|_key)?|wsrep_(on|mode|provider.*|cluster_.*|node_.*|sst_.*|new_cluster|start_position))$" . }}
  - settings.extra must not contain {{ . }}, which the chart depends on.
  {{- end }}
  {{- end }}
{{- end }}
{{ include "kit.server" (dict "context" . "server" (include "mariadb.server" .)) }}
