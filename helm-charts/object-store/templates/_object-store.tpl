{{/* "true" when one server runs all components. */}}
{{- define "objectStore.single" -}}
{{- if eq (int .Values.volume.replicas) 0 }}true{{ end -}}
{{- end }}

{{/* Addresses of the masters and of the filers. */}}
{{- define "objectStore.masters" -}}
{{- include "common.podAddresses" (dict "context" . "component" "master" "replicas" .Values.master.replicas "port" 9333) -}}
{{- end }}
{{- define "objectStore.filer" -}}
{{- include "common.podAddresses" (dict "context" . "component" "filer" "replicas" .Values.filer.replicas "port" 8888) -}}
{{- end }}

{{- define "objectStore.endpoint" -}}
{{- printf "http://%s:8333" (include "common.host" .) -}}
{{- end }}

{{- define "objectStore.adminSecretKey" -}}
{{- include "common.secretValue" (dict "context" . "key" "admin-secret-access-key" "given" .Values.auth.adminSecretKey "length" 40) -}}
{{- end }}
{{- define "objectStore.internalKey" -}}
{{- include "common.secretValue" (dict "context" . "key" "internal-key" "given" .Values.auth.internalKey "length" 40) -}}
{{- end }}

{{/* The names of the ports for clients, as JSON. */}}
{{- define "objectStore.clientPorts" -}}
{{- if (.Values.tls).enabled }}["s3", "tls"]{{ else }}["s3"]{{ end -}}
{{- end }}

{{/* The replica placement xyz: y counts copies in other zones, z on other servers. */}}
{{- define "objectStore.placement" -}}
{{- $more := sub (int .Values.copies) 1 -}}
{{- if eq .Values.apart "zones" }}0{{ $more }}0{{ else }}00{{ $more }}{{ end -}}
{{- end }}

{{- define "objectStore.disk" -}}
{{- $size := (ternary .Values.persistence .Values.volume.persistence (eq (include "objectStore.single" .) "true")).size -}}
{{- include "common.mebibytes" $size -}}
{{- end }}

{{/* The size in MB of a volume file, which holds objects of one bucket: small on a small disk, so that many buckets fit. */}}
{{- define "objectStore.fileSize" -}}
{{- max 64 (min 8192 (div (include "objectStore.disk" . | int64) 128)) -}}
{{- end }}

{{/*
The maximum number of volume files per server: a fixed number, independent of what else is on the disk. It may exceed what the
disk could hold if all were full; a nearly full disk stops accepting writes anyway.
*/}}
{{- define "objectStore.files" -}}
{{- max 256 (div (include "objectStore.disk" . | int64) (include "objectStore.fileSize" . | int64)) -}}
{{- end }}

{{/* The environment of all server pods. Takes a component. */}}
{{- define "objectStore.env" -}}
- {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- {name: GOMEMLIMIT, value: {{ div (mul (include "common.mebibytes" (default .context.Values .values).resources.memory | int64) 8) 10 }}MiB}
{{- range list "WEED_JWT_SIGNING_KEY" "WEED_JWT_FILER_SIGNING_KEY" }}
- {name: {{ . }}, valueFrom: {secretKeyRef: {name: {{ include "common.keptName" $.context }}, key: internal-key}}}
{{- end }}
# A bucket starts with one volume file instead of seven.
{{- range until 3 }}
- {name: WEED_MASTER_VOLUME_GROWTH_COPY_{{ add1 . }}, value: "1"}
{{- end }}
{{- end }}

{{/* Arguments of an S3 server. Takes "context", "config", the file of the identities, and "prefix": "s3." where it is part of another server. */}}
{{- define "objectStore.s3" -}}
{{- $arguments := list (print "config=" .config) "port=8333" "port.iceberg=0" "port.lance=0" "autoCreateBucket=false" -}}
{{- if (.context.Values.tls).enabled }}{{ $arguments = concat $arguments (list "port.https=8334" "cert.file=/tls/server.pem" "key.file=/tls/server.pem") }}{{ end -}}
{{- range $arguments }}
- -{{ $.prefix }}{{ . }}
{{- end }}
{{- end }}

{{/*
The pod of a component. Takes a component with "command" (arguments of weed), "ports" (name: number, the first probed), "probe", the port's name,
"health", a path that returns 200 when the server can work, "identities" (true: it reads the S3 identities), "volume", the name of its claim,
"etcd" (true: a filer with an etcd member), "starter", a script that runs the command, "folders", those on the volume that disk.sh prepares.
*/}}
{{- define "objectStore.pod" -}}
{{- $root := .context -}}
{{- $hasTls := and .identities ($root.Values.tls).enabled -}}
metadata:
  labels:
    {{- include "common.selector" . | nindent 4 }}
  annotations:
    checksum/internal-key: {{ include "common.checksum" (include "objectStore.internalKey" $root) }}
    {{- if and .identities (not (include "objectStore.single" $root)) }}
    checksum/identities: {{ include "common.checksum" (include "objectStore.identities" $root) }}
    {{- end }}
    {{- include "common.metricsAnnotations" (merge (dict "port" 9327) .) | nindent 4 }}
spec:
  {{- include "common.pod" (dict "context" $root "uid" 1000) | nindent 2 }}
  {{- include "common.spread" . | nindent 2 }}
  terminationGracePeriodSeconds: {{ $root.Values.terminationGracePeriodSeconds }}
  {{- if .etcd }}
  initContainers:
    {{- include "objectStore.etcd" $root | nindent 4 }}
  {{- else if $hasTls }}
  initContainers:
    {{- include "common.certificateSidecar" $root | nindent 4 }}
  {{- end }}
  containers:
    - name: seaweedfs
      {{- include "common.containerImage" (dict "context" $root) | nindent 6 }}
      {{- include "common.containerSecurity" $root | nindent 6 }}
      command:
        {{- if .folders }}
        - sh
        - /etc/anywhere/disk.sh
        - start
        {{- end }}
        {{- with .starter }}
        - sh
        - /etc/anywhere/{{ . }}
        {{- end }}
        - weed
        - -logtostderr=true
        {{- .command | nindent 8 }}
        {{- if $root.Values.metrics.enabled }}
        - -metricsPort=9327
        - -metricsIp=0.0.0.0
        {{- end }}
      env:
        {{- include "objectStore.env" . | nindent 8 }}
        {{- with .env }}
        {{- . | nindent 8 }}
        {{- end }}
        {{- with .folders }}
        - {name: FOLDERS, value: {{ . }}}
        - {name: SYNC, value: {{ ne (toString $root.Values.sync) "false" | quote }}}
        {{- end }}
        {{- if $hasTls }}
        - {name: WEED_TLS_CERT_REFRESH_INTERVAL, value: 10s}
        {{- end }}
      ports:
        {{- range $name, $port := .ports }}
        - {name: {{ $name }}, containerPort: {{ $port }}}
        {{- end }}
        {{- if $hasTls }}
        - {name: tls, containerPort: 8334}
        {{- end }}
        {{- if $root.Values.metrics.enabled }}
        - {name: metrics, containerPort: 9327}
        {{- end }}
      {{- if .drain }}
      # The pod is removed from the endpoints before it stops responding.
      lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
      {{- else if contains "volumes" (default "" .folders) }}
      lifecycle: {preStop: {exec: {command: [sh, /etc/anywhere/disk.sh, link]}}}
      {{- end }}
      {{- include "objectStore.probes" . | nindent 6 }}
      {{- include "common.resources" . | nindent 6 }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- with .volume }}
        - {name: {{ . }}, mountPath: /data}
        {{- end }}
        {{- if .identities }}
        - {name: identities, mountPath: /etc/seaweedfs, readOnly: true}
        {{- end }}
        {{- if .scripts }}
        - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
        {{- end }}
        {{- if $hasTls }}
        - {name: tls, mountPath: /tls, readOnly: true}
        {{- end }}
    {{- if .identities }}{{ include "objectStore.probeSidecar" $root | nindent 4 }}{{ end }}
  volumes:
    - name: tmp
      emptyDir: {sizeLimit: 512Mi}
    {{- if .identities }}
    - name: identities
      secret:
        secretName: {{ include "common.keptName" $root }}
        defaultMode: 0440
        items: [{key: identities.json, path: identities.json}]
    {{- end }}
    {{- if $hasTls }}
    - name: settings
      configMap:
        name: {{ include "common.fullname" $root }}
    {{- include "common.certificateVolumes" $root | nindent 4 }}
    {{- end }}
    {{- if .scripts }}
    - name: scripts
      configMap:
        name: {{ include "common.fullname" $root }}
    {{- end }}
{{- end }}

{{/* The StatefulSet of a component. Takes what objectStore.pod takes, "replicas" and "settle", seconds between two servers of a rollout. */}}
{{- define "objectStore.statefulSet" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .replicas }}
  # All pods start in parallel, and one that never became ready is replaced at the next change, too. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: {{ .settle }}
  selector:
    matchLabels:
      {{- include "common.selector" . | nindent 6 }}
  {{- include "common.claims" . | nindent 2 }}
  template:
    {{- include "objectStore.pod" . | nindent 4 }}
---
{{ include "common.headlessService" . }}
---
{{ include "common.disruptionBudget" . }}
{{- if .context.Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" .context "component" .component "ports" .clients "inner" .inner) }}
{{- end }}
{{- end }}
