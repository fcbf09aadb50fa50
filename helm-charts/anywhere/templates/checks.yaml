{{- if not .Values.publicUrl }}{{ fail "publicUrl is empty: give the address people will open, such as https://anywhere.example.com" }}{{ end }}
{{- if not (or .Values.database.url .Values.database.existingSecret) }}{{ fail "database: give url, or existingSecret with the address of a PostgreSQL" }}{{ end }}
{{- if not (or .Values.redis.url .Values.redis.existingSecret) }}{{ fail "redis: give url, or existingSecret with the address of a Valkey or Redis" }}{{ end }}
{{- if and (has .Values.image.registry (list "docker.io" "index.docker.io" "registry-1.docker.io")) (eq .Values.image.repository "anywhere/anywhere") (ne .Values.image.pullPolicy "Never") }}{{ fail "image: none is published, and anywhere/anywhere on Docker Hub is not this project's. Build the Dockerfile, push it to your registry, and give image.registry and image.repository" }}{{ end }}
{{- $budget := include "anywhere.connectionBudget" . | int }}
{{- with .Values.database.maxConnections }}
{{- with include "anywhere.unpoolable" $ }}{{ fail (printf "database.maxConnections: the limit needs pooled connections, and PgBouncer cannot use %s. Remove that, or set the limit to 0" .) }}{{ end }}
{{- if not (include "anywhere.isPooled" $) }}{{ fail "database.maxConnections: the limit needs pooled connections. Set database.pooled=true, or set the limit to 0" }}{{ end }}
{{- if gt $budget (int .) }}{{ fail (printf "database.maxConnections: these replicas need %d connections. Raise it with max_connections of PostgreSQL, or lower replicas or connections of a process" $budget) }}{{ end }}
{{- end }}
