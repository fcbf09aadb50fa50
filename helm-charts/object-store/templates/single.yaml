{{- define "objectStore.singleCommand" -}}
- server
- -dir=/data/volumes
- -master.dir=/data
# Only S3 listens outside of the pod: the other servers in it have no authentication.
- -ip=127.0.0.1
- -ip.bind=127.0.0.1
- -s3.ip.bind=0.0.0.0
- -master.peers=none
- -master.telemetry=false
- -master.volumeSizeLimitMB={{ include "objectStore.fileSize" . }}
- -volume.max={{ include "objectStore.files" . }}
- -volume.minFreeSpace=3
- -volume.preStopSeconds=1
- -filer
- -s3
{{- include "objectStore.s3" (dict "context" . "prefix" "s3." "config" "/tmp/identities/all.json") }}
{{- end }}
{{- if include "objectStore.single" . }}
{{ include "objectStore.statefulSet" (dict
  "context" . "component" "server" "replicas" 1 "settle" 0
  "command" (include "objectStore.singleCommand" .) "volume" "data" "folders" "volumes filerldb2" "identities" true "starter" "single.sh" "scripts" true
  "ports" (dict "s3" 8333) "probe" "s3" "health" "/healthz" "clients" (include "objectStore.clientPorts" . | fromJsonArray)
) }}
{{- end }}
