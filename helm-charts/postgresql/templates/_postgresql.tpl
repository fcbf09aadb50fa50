{{- define "postgresql.major" -}}
{{- regexFind "^[0-9]+" .Values.serverVersion -}}
{{- end }}

{{/* Where the volume is mounted and where the data directory is, as in the official image of that version. */}}
{{- define "postgresql.volume" -}}
{{- if ge (include "postgresql.major" . | int) 18 }}/var/lib/postgresql{{ else }}/var/lib/postgresql/data{{ end -}}
{{- end }}
{{- define "postgresql.data" -}}
{{- if ge (include "postgresql.major" . | int) 18 }}/var/lib/postgresql/{{ include "postgresql.major" . }}/docker{{ else }}/var/lib/postgresql/data/pgdata{{ end -}}
{{- end }}

{{- define "postgresql.password" -}}
{{- include "common.secretValue" (dict "context" . "key" "password" "given" .Values.auth.password) -}}
{{- end }}
{{- define "postgresql.adminPassword" -}}
{{- $given := include "common.rotated" (dict "context" . "key" "auth.adminPassword" "password" .Values.auth.adminPassword) -}}
{{- include "common.secretValue" (dict "context" . "key" "admin-password" "given" $given) -}}
{{- end }}

{{- define "postgresql.replicationPassword" -}}
{{- $given := include "common.rotated" (dict "context" . "key" "auth.replicationPassword" "password" .Values.auth.replicationPassword) -}}
{{- include "common.secretValue" (dict "context" . "key" "replication-password" "given" $given) -}}
{{- end }}

{{/* The passwords whose change restarts the servers: those of the values, and a rotated one that Patroni or the exporter has read. */}}
{{- define "postgresql.restartingPasswords" -}}
{{- $replication := include "postgresql.replicationPassword" . -}}
{{- if not (or .Values.metrics.enabled (include "postgresql.hasPatroni" .)) }}{{ $replication = default $replication .Values.auth.replicationPassword }}{{ end -}}
{{- cat (include "postgresql.password" .) (default (include "postgresql.adminPassword" .) .Values.auth.adminPassword) $replication -}}
{{- end }}

{{- define "postgresql.hba" -}}
{{- $rules := .Files.Get "files/pg_hba.conf" -}}
{{- if .Values.tls.required -}}
{{- $rules = printf "%shostnossl all all 127.0.0.1/32 scram-sha-256\n" (replace "\nhost    " "\nhostssl " $rules) -}}
{{- end -}}
{{- $rules -}}
{{- end }}

{{/* postgresql.conf. Nothing here may depend on the number of servers, or on which one is the primary. */}}
{{- define "postgresql.configuration" -}}
{{- $memory := include "common.mebibytes" .Values.resources.memory | int64 -}}
{{- $own := dict
  "listen_addresses" "*"
  "port" 5432
  "unix_socket_directories" "/var/run/postgresql"
  "password_encryption" "scram-sha-256"
  "max_connections" (int .Values.settings.maxConnections)
  "shared_buffers" (default (printf "%dMB" (max 16 (div $memory 4))) .Values.settings.sharedBuffers)
  "effective_cache_size" (printf "%dMB" (max 32 (div (mul $memory 5) 8)))
  "maintenance_work_mem" (printf "%dMB" (max 16 (div $memory 16)))
  "dynamic_shared_memory_type" "posix"
  "log_timezone" "UTC"
  "timezone" "UTC"
  "log_line_prefix" "%m [%p] %q%u@%d "
  "log_lock_waits" "on"
  "hot_standby_feedback" "on"
  "wal_log_hints" "on"
  "max_wal_senders" 20
  "max_replication_slots" 20
  "wal_sender_timeout" "30s"
  "wal_receiver_timeout" "20s"
  "wal_retrieve_retry_interval" "1s"
  "pg_stat_statements.max" 1000
  "pg_stat_statements.track_utility" "off"
-}}
{{- /* A session that has compiled a query keeps 16 MiB or more, and LLVM itself takes about 50. */ -}}
{{- if lt $memory 2048 }}{{ $_ := set $own "jit" "off" }}{{ end -}}
{{- if or .Values.backup.enabled .Values.archive.prefix -}}
{{- $own = merge $own (dict
  "archive_mode" "on"
  "archive_command" "bash /etc/postgresql/conf/backup.sh archive \"%p\" \"%f\" # by pgbackrest, which looks for its name here"
  "archive_timeout" (int .Values.backup.archiveTimeout)
) -}}
{{- end -}}
{{- if eq (toString .Values.settings.extra.wal_level) "logical" -}}
{{- $_ := set $own "sync_replication_slots" "on" -}}
{{- end -}}
{{- /* Written by start.sh: what depends on this disk, image and certificate. */}}
include_if_exists = '/var/run/postgresql/disk.conf'
{{- range $name, $value := merge (dict) .Values.settings.extra $own }}
{{ $name }} = {{ if kindIs "string" $value }}'{{ $value | replace "'" "''" }}'{{ else if and (kindIs "float64" $value) (eq (floor $value) $value) }}{{ $value | int64 }}{{ else }}{{ $value }}{{ end }}
{{- end }}
{{- end }}

{{- define "postgresql.refuse" -}}
{{- include "common.refuseMove" . -}}
{{- include "postgresql.refuseMajor" . -}}
{{- range $name, $_ := .Values.settings.extra -}}
{{- if or (has $name (list "listen_addresses" "port" "unix_socket_directories" "max_connections" "shared_buffers" "data_directory" "hba_file" "config_file" "password_encryption" "synchronous_standby_names" "cluster_name" "hot_standby" "wal_log_hints" "archive_mode" "archive_command" "archive_library" "restore_command")) (hasPrefix "primary_" $name) (hasPrefix "recovery_" $name) -}}
{{- fail (printf "\n\nsettings.extra must not contain %s: the chart manages it or does not support it.\n" $name) -}}
{{- end -}}
{{- end -}}
{{- include "common.refuseResize" . -}}
{{- include "common.refuseChange" (dict "context" . "key" "database" "before" (include "common.bound" (dict "context" . "key" "database")) "value" .Values.auth.database "path" "auth.database" "why" "the tables would stay in the previous database. Keep the value, and add another to databases.") -}}
{{- include "common.refuseChange" (dict "context" . "key" "username" "before" (default (include "common.bound" (dict "context" . "key" "username")) (include "common.remembered" (dict "context" . "key" "username"))) "value" .Values.auth.username "path" "auth.username" "why" "the data belongs to the previous user. Keep the value, and add another to users.") -}}
{{- include "postgresql.refuseDowngrade" . -}}
{{- include "postgresql.refuseLowerPostgis" . -}}
{{- include "common.refuseBindings" (dict "context" . "types" (dict "objectStore" "s3")) -}}
{{- include "postgresql.refuseStores" . -}}
{{- if and .Values.restore.time (not .Values.restore.prefix) -}}
{{- fail "\n\nrestore.time sets the recovery target, and restore.prefix selects the backups. Set restore.prefix too.\n" -}}
{{- end -}}
{{- include "postgresql.refusePrimary" . -}}
{{- include "postgresql.refuseFewer" . -}}
{{- include "postgresql.refuseStandby" . -}}
{{- end }}

{{/* Refuses fewer servers while no primary can hand over: one that is left out may be the only one with the latest data. */}}
{{- define "postgresql.refuseFewer" -}}
{{- $namespace := .Release.Namespace -}}
{{- $primary := include "common.remembered" (dict "context" . "key" "primary") | default "0" | int -}}
{{- $servers := include "common.remembered" (dict "context" . "key" "servers") | default (add1 $primary) | int -}}
{{- if lt (int .Values.replicas) $servers -}}
{{- $last := printf "data-%s-%d" (include "common.fullname" .) (sub $servers 1) -}}
{{- $config := lookup "v1" "ConfigMap" $namespace (printf "%s-config" (include "postgresql.scope" .)) | default dict -}}
{{- $lock := lookup "v1" "ConfigMap" $namespace (printf "%s-leader" (include "postgresql.scope" .)) | default dict -}}
{{- if and (not (include "common.live" . | fromJson)) (lookup "v1" "PersistentVolumeClaim" $namespace $last) -}}
{{- fail (printf "\n\nThe kept volumes are those of %d servers, and any of them may have the latest data. Install %d servers, then scale down.\n" $servers $servers) -}}
{{- else if and (dig "metadata" "annotations" "initialize" "" $config) (not (dig "metadata" "annotations" "leader" "" $lock)) -}}
{{- fail (printf "\n\nNo server is the primary now, and any of the %d may have the latest data. Scale down once there is a primary.\n" $servers) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "postgresql.refuseDowngrade" -}}
{{- $old := include "common.dataVersion" . -}}
{{- if and $old (not (include "postgresql.changesMajor" .)) (semverCompare (printf "< %s" $old) .Values.serverVersion) -}}
{{- fail (printf "\n\nThe data was used by PostgreSQL %s, and %s is older: PostgreSQL advises against downgrading. Stay with %s, or restore a backup under another name.\n" $old .Values.serverVersion $old) -}}
{{- end -}}
{{- end }}

{{- define "postgresql.refusePrimary" -}}
{{- $name := include "common.fullname" . -}}
{{- $replicas := int .Values.replicas -}}
{{- $primary := int .Values.primary -}}
{{- $before := include "common.remembered" (dict "context" . "key" "primary") | default "0" | int -}}
{{- $now := dig "spec" "replicas" 0 (include "common.live" . | fromJson) | int -}}
{{- if ge $primary $replicas -}}
{{- if eq $replicas 1 -}}
{{- fail (printf "\n\nprimary is %d, but the only server has ordinal 0. Set primary to 0, or increase replicas.\n" $primary) -}}
{{- end -}}
{{- fail (printf "\n\nprimary is %d, but %d servers have the ordinals 0 to %d. Choose one of these.\n" $primary $replicas (sub $replicas 1)) -}}
{{- end -}}
{{- if ge (int .Values.synchronous.replicas) $replicas -}}
{{- fail (printf "\n\nsynchronous.replicas is %d, and %d servers have %d replicas. Add servers, or lower synchronous.replicas: no write would ever be acknowledged.\n" (int .Values.synchronous.replicas) $replicas (sub $replicas 1)) -}}
{{- end -}}
{{- $known := get (get (include "common.kept" . | fromJson) "data" | default dict) "replication-password" | default "" | b64dec -}}
{{- if and (gt $now 0) (gt $replicas $now) (ne $known (include "postgresql.replicationPassword" .)) -}}
{{- fail (printf "\n\nThe replication password is changing, so no server can be added in the same step: it could not log in. Upgrade with replicas: %d first, wait until all servers are ready, then scale to %d.\n" $now $replicas) -}}
{{- end -}}
{{- if and (include "postgresql.plainPrimary" .) (include "postgresql.hasPatroni" .) $known (ne $known (include "postgresql.replicationPassword" .)) -}}
{{- fail "\n\nThe replication password cannot change in the upgrade that brings Patroni. Upgrade first, then change it.\n" -}}
{{- end -}}
{{- if and (gt $now 0) (ge $before $replicas) (include "postgresql.plainPrimary" .) -}}
{{- fail (printf "\n\nThe primary is %s-%d, which %d servers would not include. Upgrade with as many servers as there are and primary set to a remaining one, then scale down.\n" $name $before $replicas) -}}
{{- end -}}
{{- if and (gt $now 0) (ne $before $primary) -}}
{{- $pod := lookup "v1" "Pod" .Release.Namespace (printf "%s-%d" $name $primary) | default dict -}}
{{- $ready := false -}}
{{- range dig "status" "conditions" list $pod }}{{ if and (eq .type "Ready") (eq .status "True") }}{{ $ready = true }}{{ end }}{{ end -}}
{{- if not $ready -}}
{{- fail (printf "\n\n%s-%d is not ready, so it cannot become the primary. Choose a ready server.\n" $name $primary) -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The metrics exporter sidecar, when metrics are enabled. */}}
{{- define "postgresql.exporter" -}}
{{- if .Values.metrics.enabled }}
- name: metrics
  {{- include "common.containerImage" (dict "context" . "image" .Values.metrics.image) | nindent 2 }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  args: [--no-collector.wal, --collector.stat_wal_receiver]
  env:
    - {name: DATA_SOURCE_URI, value: "127.0.0.1:5432/postgres?sslmode=disable"}
    - {name: DATA_SOURCE_USER, value: replicator}
    - {name: DATA_SOURCE_PASS_FILE, value: /login/password}
  ports:
    - {name: metrics, containerPort: 9187}
  {{- include "common.resources" (dict "context" . "values" .Values.metrics) | nindent 2 }}
  volumeMounts:
    - {name: login, mountPath: /login, readOnly: true}
{{- end }}
{{- end }}
