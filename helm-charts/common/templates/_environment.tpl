{{/* The environment of a user's program, from .Values.env, .Values.secrets and .Values.bindings. */}}

{{/* For each well-known name in bindings: the type that it takes, and its variables with their keys in the binding Secret. */}}
{{- define "common.bindingVariables" -}}
database:
  type: postgresql
  variables: {DATABASE_URL: uri, PGHOST: host, PGPORT: port, PGUSER: username, PGPASSWORD: password, PGDATABASE: database}
mysql:
  type: mysql
  variables: {DATABASE_URL: uri, MYSQL_URL: uri, MYSQL_HOST: host, MYSQL_PORT: port, MYSQL_USER: username, MYSQL_PASSWORD: password, MYSQL_DATABASE: database}
cache:
  type: redis
  variables: {REDIS_URL: uri}
objectStore:
  type: s3
  variables: {AWS_ENDPOINT_URL: endpoint, AWS_ACCESS_KEY_ID: access-key-id, AWS_SECRET_ACCESS_KEY: secret-access-key, AWS_REGION: region, AWS_DEFAULT_REGION: region, S3_BUCKET: bucket}
kafka:
  type: kafka
  variables: {KAFKA_BOOTSTRAP_SERVERS: bootstrap-servers, KAFKA_USERNAME: username, KAFKA_PASSWORD: password, KAFKA_SECURITY_PROTOCOL: security-protocol, KAFKA_SASL_MECHANISM: sasl-mechanism}
rabbitmq:
  type: rabbitmq
  variables: {AMQP_URL: uri, RABBITMQ_URL: uri}
nats:
  type: nats
  variables: {NATS_URL: uri}
cassandra:
  type: cassandra
  variables: {CASSANDRA_URL: uri, CASSANDRA_HOST: host, CASSANDRA_USERNAME: username, CASSANDRA_PASSWORD: password, CASSANDRA_KEYSPACE: keyspace-name}
spark:
  type: spark
  variables: {SPARK_REMOTE: uri}
tableStore:
  type: dynamodb
  variables: {AWS_ENDPOINT_URL_DYNAMODB: endpoint, DYNAMODB_ACCESS_KEY_ID: access-key-id, DYNAMODB_SECRET_ACCESS_KEY: secret-access-key, AWS_ACCESS_KEY_ID: access-key-id, AWS_SECRET_ACCESS_KEY: secret-access-key, AWS_REGION: region, AWS_DEFAULT_REGION: region}
mlflow:
  type: mlflow
  variables: {MLFLOW_TRACKING_URI: uri, MLFLOW_TRACKING_USERNAME: username, MLFLOW_TRACKING_PASSWORD: password}
model:
  type: model
  variables: {MODEL_URL: uri, MODEL_NAME: model-name}
llm:
  type: openai
  variables: {OPENAI_BASE_URL: uri, OPENAI_API_KEY: api-key, OPENAI_MODEL: model-name}
app:
  type: http
  variables: {BACKEND_URL: uri}
{{- end }}

{{/* A text for a container's command or variable, in which Kubernetes expands nothing. */}}
{{- define "common.verbatim" -}}
{{- replace "$" "$$" . | quote -}}
{{- end }}

{{/*
`envFrom` and `env` of a container. Takes (dict "context" $), with "name" of the Secret if it is not NAME-env, "defaults" (dict "HOME" "/tmp")
and "more", a list of entries. The user's variables win over those of bindings and the defaults; of two bindings, the first by name wins.
In the user's, ${NAME} stands for a variable of a binding or a default. Kubernetes expands only earlier entries, so those come last.
*/}}
{{- define "common.environment" -}}
{{- $values := .context.Values -}}
{{- $known := include "common.bindingVariables" . | fromYaml -}}
{{- $entries := dict -}}
{{- range $name, $text := .defaults }}{{ $_ := set $entries $name (printf "value: %s" (include "common.verbatim" (toString $text))) }}{{ end -}}
{{- range $binding := include "common.boundNames" . | fromJsonArray | reverse -}}
{{- $_ := set $entries "SERVICE_BINDING_ROOT" "value: /bindings" -}}
{{- if eq $binding "tableStore" }}{{ $_ := set $entries "AWS_CA_BUNDLE" "value: /bindings/table-store/ca.crt" }}{{ end -}}
{{- range $name, $key := dig $binding "variables" (dict (printf "%s_URL" (snakecase $binding | upper)) "uri") $known -}}
{{- $_ := set $entries $name (printf "valueFrom: {secretKeyRef: {name: %q, key: %s, optional: true}}" (get $values.bindings $binding) $key) -}}
{{- end -}}
{{- end -}}
{{- $given := keys $entries -}}
{{- $last := dict -}}
{{- range $name, $text := $values.env -}}
{{- $plain := include "common.verbatim" (include "common.setting" $text) -}}
{{- $expanded := $plain -}}
{{- range without $given $name }}{{ $expanded = replace (printf "$${%s}" .) (printf "$(%s)" .) $expanded }}{{ end -}}
{{- $_ := set (ternary $entries $last (eq $expanded $plain)) $name (printf "value: %s" $expanded) -}}
{{- end -}}
{{- range keys $values.secrets $last }}{{ $_ := unset $entries . }}{{ end -}}
{{- range .more }}{{ $_ := unset $entries .name }}{{ $_ := unset $last .name }}{{ end -}}
envFrom:
  - secretRef: {name: {{ default (printf "%s-env" (include "common.fullname" .context)) .name }}}
{{- if or $entries $last .more }}
env:
  {{- range .more }}
  - {{ toJson . }}
  {{- end }}
  {{- range $name, $entry := $entries }}
  - {name: {{ quote $name }}, {{ $entry }}}
  {{- end }}
  {{- range $name, $entry := $last }}
  - {name: {{ quote $name }}, {{ $entry }}}
  {{- end }}
{{- end }}
{{- end }}

{{/* The Secret with .Values.secrets. Takes (dict "context" $), with "name" and "annotations" for the copy that a hook reads. */}}
{{- define "common.environmentSecret" -}}
apiVersion: v1
kind: Secret
metadata:
  name: {{ default (printf "%s-env" (include "common.fullname" .context)) .name }}
  namespace: {{ .context.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" .context | nindent 4 }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
type: Opaque
{{- with .context.Values.secrets }}
data:
  {{- range $name, $text := . }}
  {{ quote $name }}: {{ include "common.setting" $text | b64enc | quote }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The annotation that restarts a pod when a secret changes. */}}
{{- define "common.environmentChecksum" -}}
checksum/secrets: {{ include "common.checksum" (toJson .Values.secrets) }}
{{- end }}

{{- define "common.refuseEnvironment" -}}
{{- range keys .Values.secrets -}}
{{- if hasKey $.Values.env . }}{{ fail (printf "\n\n%s is both in env and in secrets. Remove one of them.\n" .) }}{{ end -}}
{{- end -}}
{{- $known := include "common.bindingVariables" . | fromYaml -}}
{{- $types := dict -}}
{{- range $name, $secret := .Values.bindings -}}
{{- if hasKey $known $name -}}
{{- $_ := set $types $name (get $known $name).type -}}
{{- else if $secret -}}
{{- $type := lookup "v1" "Secret" $.Release.Namespace $secret | default dict | dig "type" "servicebinding.io/" -}}
{{- if not (hasPrefix "servicebinding.io/" $type) }}{{ fail (printf "\n\nbindings.%s names the Secret %s, which is not a binding. Name one whose type begins with servicebinding.io/.\n" $name $secret) }}{{ end -}}
{{- $_ := set $types $name (trimPrefix "servicebinding.io/" $type) -}}
{{- end -}}
{{- end -}}
{{- include "common.refuseBindings" (dict "context" . "types" $types) -}}
{{- end }}
