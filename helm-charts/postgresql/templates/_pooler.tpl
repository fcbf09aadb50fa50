{{/*
pgbouncer.ini. PgBouncer checks a client's password against the server's catalog, and then logs in through the socket, which
needs none. So it admits no superuser. It leaves a fifth of the connections to direct clients.
*/}}
{{- define "postgresql.poolerConfiguration" -}}
{{- $connections := div (mul .Values.settings.maxConnections 4) 5 -}}
[databases]
* = host=/var/run/postgresql auth_user=postgres
[pgbouncer]
listen_addr = *
listen_port = 6432
listen_backlog = 1024
unix_socket_dir = /var/run/postgresql
auth_type = scram-sha-256
auth_dbname = postgres
auth_query = SELECT rolname, rolpassword FROM pg_catalog.pg_authid WHERE rolname = $1 AND rolcanlogin AND NOT rolsuper AND NOT rolreplication AND rolpassword IS NOT NULL AND coalesce(rolvaliduntil > now(), true)
pool_mode = {{ .Values.pooler.mode }}
max_client_conn = {{ int .Values.pooler.maxClients }}
default_pool_size = {{ div $connections 2 }}
max_db_connections = {{ $connections }}
max_prepared_statements = 200
server_idle_timeout = 30
server_login_retry = 1
ignore_startup_parameters = extra_float_digits
log_connections = 0
log_disconnections = 0
log_stats = 0
{{- if include "common.hasTls" . }}
client_tls_sslmode = {{ ternary "require" "allow" .Values.tls.required }}
client_tls_key_file = /var/run/postgresql/server.pem
client_tls_cert_file = /var/run/postgresql/server.pem
{{- end }}
{{- end }}

{{- define "postgresql.pooler" -}}
{{- if .Values.pooler.enabled }}
- name: pooler
  {{- include "common.containerImage" (dict "context" . "image" .Values.pooler.image) | nindent 2 }}
  terminationMessagePolicy: FallbackToLogsOnError
  {{- include "common.containerSecurity" . | nindent 2 }}
  command: [bash, /etc/postgresql/conf/pooler.sh]
  ports:
    - {name: pooler, containerPort: 6432}
  readinessProbe:
    tcpSocket: {port: pooler}
    periodSeconds: 5
  {{- include "common.resources" (dict "context" . "values" .Values.pooler) | nindent 2 }}
  volumeMounts:
    - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
    - {name: socket, mountPath: /var/run/postgresql}
{{- end }}
{{- end }}
