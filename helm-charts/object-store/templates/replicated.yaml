{{- define "objectStore.masterCommand" -}}
{{- $part := dict "context" . "component" "master" -}}
- master
- -mdir=/data
- -ip=$(POD_NAME).{{ include "common.podDomain" $part }}
- -ip.bind=0.0.0.0
- -peers={{ include "objectStore.masters" . }}
- -defaultReplication={{ include "objectStore.placement" . }}
- -volumeSizeLimitMB={{ include "objectStore.fileSize" . }}
- -electionTimeout=4s
- -telemetry=false
{{- end }}
{{- define "objectStore.volumeCommand" -}}
{{- $part := dict "context" . "component" "volume" -}}
- volume
- -dir=/data/volumes
- -ip=$(POD_NAME).{{ include "common.podDomain" $part }}
- -ip.bind=0.0.0.0
- -master={{ include "objectStore.masters" . }}
- -max={{ include "objectStore.files" . }}
- -minFreeSpace=3
- -preStopSeconds=5
{{- if eq .Values.apart "zones" }}
- -rack=$(ZONE)
{{- end }}
{{- end }}
{{- define "objectStore.shell" -}}
- {name: MASTERS, value: {{ include "objectStore.masters" . | quote }}}
- {name: FILER, value: {{ include "objectStore.filer" . | quote }}}
- {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" . "component" "volume") | quote }}}
{{- end }}
{{- define "objectStore.volumeEnv" -}}
{{- include "objectStore.shell" . }}
{{- if eq .Values.apart "zones" }}
- {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
{{- end }}
{{- end }}
{{- define "objectStore.filerEnv" -}}
{{- include "objectStore.shell" . }}
{{- if include "objectStore.growing" . }}
- {name: GROWING, value: "true"}
{{- end }}
{{- end }}
{{- define "objectStore.filerCommand" -}}
{{- $part := dict "context" . "component" "filer" -}}
- filer
- -defaultStoreDir=/data
- -ip=$(POD_NAME).{{ include "common.podDomain" $part }}
- -ip.bind=0.0.0.0
- -master={{ include "objectStore.masters" . }}
- -defaultReplicaPlacement={{ include "objectStore.placement" . }}
- -exposeDirectoryData=false
{{- end }}
{{- define "objectStore.gatewayCommand" -}}
- s3
- -filer={{ include "objectStore.filer" . }}
- -ip.bind=0.0.0.0
{{- include "objectStore.s3" (dict "context" . "prefix" "" "config" "/etc/seaweedfs/identities.json") }}
{{- end }}
{{- if not (include "objectStore.single" .) }}
{{- $etcd := gt (int .Values.filer.replicas) 1 }}
{{ include "objectStore.statefulSet" (dict
  "context" . "component" "master" "values" .Values.master "replicas" .Values.master.replicas "settle" 10
  "command" (include "objectStore.masterCommand" .) "volume" "master"
  "ports" (dict "master" 9333 "master-grpc" 19333) "probe" "master" "health" "/cluster/healthz" "inner" (list "master" "master-grpc")
) }}
---
{{ include "objectStore.statefulSet" (dict
  "context" . "component" "volume" "values" .Values.volume "replicas" .Values.volume.replicas "settle" 15
  "command" (include "objectStore.volumeCommand" .) "env" (include "objectStore.volumeEnv" .) "volume" "objects" "folders" "volumes" "scripts" true
  "ports" (dict "volume" 8080 "volume-grpc" 18080) "probe" "volume" "inner" (list "volume" "volume-grpc")
) }}
---
{{ include "objectStore.statefulSet" (dict
  "context" . "component" "filer" "values" (dict "resources" .Values.filer.resources "persistence" .Values.persistence) "replicas" .Values.filer.replicas
  "etcd" $etcd "starter" (ternary "filer.sh" "" $etcd) "settle" (ternary 10 0 $etcd)
  "command" (include "objectStore.filerCommand" .) "volume" "names" "folders" (ternary "" "filerldb2" $etcd) "env" (include "objectStore.filerEnv" .) "scripts" true
  "ports" (dict "filer" 8888 "filer-grpc" 18888) "probe" "filer" "health" "/healthz" "inner" (concat (list "filer" "filer-grpc") (ternary (list 2379 2380) list $etcd))
) }}
---
{{- $gateway := dict "context" . "component" "server" "command" (include "objectStore.gatewayCommand" .) "identities" true "drain" true
  "ports" (dict "s3" 8333 "s3-grpc" 18333) "probe" "s3" "health" "/healthz" }}
{{- if $etcd }}
{{- $gateway = merge $gateway (dict "starter" "s3.sh" "scripts" true "env" (include "objectStore.shell" .)) }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $gateway | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  minReadySeconds: 5
  {{- if $etcd }}
  # As long as the startup probe waits.
  progressDeadlineSeconds: 86400
  {{- end }}
  selector:
    matchLabels:
      {{- include "common.selector" $gateway | nindent 6 }}
  template:
    {{- include "objectStore.pod" $gateway | nindent 4 }}
---
{{ include "common.disruptionBudget" $gateway }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "component" "server" "ports" (include "objectStore.clientPorts" . | fromJsonArray) "inner" (list "s3-grpc")) }}
{{- end }}
{{- end }}
