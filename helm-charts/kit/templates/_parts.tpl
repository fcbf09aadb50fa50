{{/* The parts of kit.server, for a chart that needs only some. The keys of a description are in docs/reference/kit.md. */}}

{{/* The description in "server", which is YAML or a dict, as JSON. */}}
{{- define "kit.description" -}}
{{- $server := .server }}{{ if kindIs "string" $server }}{{ $server = fromYaml $server }}{{ end -}}
{{- with $server.Error }}{{ fail (printf "\n\nThe description of the server is not valid YAML: %s\n" .) }}{{ end -}}
{{- toJson $server -}}
{{- end }}

{{/* A container as JSON. Takes "context", "container", whose image and resources are written as in values, and its "defaults". */}}
{{- define "kit.container" -}}
{{- $given := deepCopy (default dict .defaults) -}}
{{- range $key, $value := .container }}{{ $_ := set $given $key $value }}{{ end -}}
{{- $part := dict "context" .context "image" $given.image "values" $given -}}
{{- $made := cat (include "common.containerImage" $part) (include "common.resources" $part | nindent 0) (include "common.containerSecurity" . | nindent 0) | fromYaml -}}
{{- merge $made (omit $given "image" "resources") | toJson -}}
{{- end }}

{{/* A StatefulSet with its claims. Takes a component with "server", its description. */}}
{{- define "kit.statefulSet" -}}
{{- $root := .context -}}
{{- $server := include "kit.description" . | fromJson -}}
{{- $values := default $root.Values .values -}}
{{- $folder := default "" $server.folder -}}
{{- $mounts := list (dict "name" "settings" "mountPath" (print $folder "/settings") "readOnly" true) (dict "name" "auth" "mountPath" (print $folder "/auth") "readOnly" true) -}}
{{- $mounts = concat $mounts (default list $server.mounts) (list (dict "name" "tmp" "mountPath" "/tmp")) -}}
{{- $volumes := concat (include "kit.volumes" $root | fromYamlArray) (default list $server.volumes) (list (dict "name" "tmp" "emptyDir" (dict "sizeLimit" "512Mi"))) -}}
{{- $first := list -}}
{{- if $server.jmx }}{{ $first = (include "common.jmxDownload" $root | fromYaml).initContainers | default list }}{{ end -}}
{{- if $server.tls -}}
{{- $mounts = append $mounts (dict "name" "tls" "mountPath" "/tls" "readOnly" true) -}}
{{- $volumes = concat $volumes (include "common.certificateVolumes" $root | fromYamlArray) -}}
{{- $first = concat $first (print (include "common.certificateSidecar" $root) "\n  env: [{name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]" | fromYamlArray) -}}
{{- end -}}
{{- $withData := dict "resources" $values.resources "volumeMounts" (prepend $mounts (dict "name" "data" "mountPath" (default "/data" $server.data))) -}}
{{- range $server.initContainers }}{{ $first = append $first (include "kit.container" (dict "context" $root "container" . "defaults" $withData) | fromJson) }}{{ end -}}
{{- $port := dict "port" (first $server.container.ports).name -}}
{{- $containers := include "kit.container" (dict "context" $root "container" $server.container "defaults" (merge (dict
  "name" $root.Chart.Name
  "startupProbe" (dict "tcpSocket" $port "periodSeconds" 2 "timeoutSeconds" 3 "failureThreshold" 1800)
  "readinessProbe" (dict "tcpSocket" $port "periodSeconds" 5 "timeoutSeconds" 5)
  "livenessProbe" (dict "tcpSocket" (dict "port" (default $port.port $server.alivePort)) "periodSeconds" 15 "timeoutSeconds" 10 "failureThreshold" 8)
) $withData)) | fromJson | list -}}
{{- range $server.sidecars }}{{ $containers = append $containers (include "kit.container" (dict "context" $root "container" . "defaults" $withData) | fromJson) }}{{ end -}}
{{- if and (hasKey $server "probe") ($root.Values.clientProbe).enabled -}}
{{- $sidecar := include "common.probeSidecar" (merge (dict "context" $root) $server.probe) | fromYaml -}}
{{- with $server.probe.runs }}{{ $_ := set $sidecar "command" . }}{{ end -}}
{{- $containers = append $containers (merge $sidecar (dict "volumeMounts" $mounts) (pick (first $containers) "image" "imagePullPolicy" "env")) -}}
{{- end -}}
{{- if $server.jmx }}{{ $containers = concat $containers (include "common.jmxExporter" $root | fromYamlArray) }}{{ end -}}
{{- $pod := print (include "common.pod" (merge (dict "uid" (int $server.uid) "gid" (int $server.gid)) .)) "\n" (include "common.spread" .) | fromYaml -}}
{{- $pod = merge $pod (dict "terminationGracePeriodSeconds" $root.Values.terminationGracePeriodSeconds "containers" $containers "volumes" $volumes) -}}
{{- with $first }}{{ $_ := set $pod "initContainers" . }}{{ end -}}
{{- range $key, $value := $server.pod }}{{ $_ := set $pod $key $value }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- default (include "common.componentMetadata" . | fromYaml) $server.metadata | toYaml | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ hasKey $server "replicas" | ternary $server.replicas $values.replicas | int }}
  {{- toYaml (mergeOverwrite (dict "podManagementPolicy" "Parallel") (default dict $server.set)) | nindent 2 }}
  selector:
    matchLabels:
      {{- include "common.selector" . | nindent 6 }}
  {{- include "common.claims" . | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" . | nindent 8 }}
      annotations:
        {{- range $name, $text := $server.restartsOn }}
        checksum/{{ $name }}: {{ include "common.checksum" $text }}
        {{- end }}
        {{- with ternary (dict "port" 9404) $server.metrics (not (empty $server.jmx)) }}
        {{- include "common.metricsAnnotations" (dict "context" $root "port" (int .port) "path" .path) | nindent 8 }}
        {{- end }}
    spec:
      {{- toYaml $pod | nindent 6 }}
{{- end }}

{{- define "kit.volumes" -}}
- name: settings
  configMap:
    name: {{ include "common.fullname" . }}
- name: auth
  secret:
    secretName: {{ include "common.keptName" . }}
    defaultMode: 0440
{{- end }}

{{/* A Job with the settings and the kept Secret. Takes a component with "uid", "memory", "command" and "env" as YAML; "image", "folder" and "seconds" are optional. */}}
{{- define "kit.job" -}}
{{ include "common.job" (merge (dict "pod" (include "kit.jobPod" .)) .) }}
{{- end }}

{{- define "kit.jobPod" -}}
{{ include "common.pod" . }}
containers:
  - name: {{ .component }}
    {{- include "common.containerImage" . | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- include "common.containerSecurity" . | nindent 4 }}
    command: {{ .command }}
    env:
      {{- .env | nindent 6 }}
    resources:
      requests: {cpu: 50m, memory: {{ .memory }}}
      limits: {memory: {{ .memory }}}
    volumeMounts:
      - {name: settings, mountPath: {{ default "" .folder }}/settings, readOnly: true}
      - {name: auth, mountPath: {{ default "" .folder }}/auth, readOnly: true}
      - {name: tmp, mountPath: /tmp}
volumes:
  {{- include "kit.volumes" .context | nindent 2 }}
  - name: tmp
    emptyDir: {sizeLimit: 64Mi}
{{- end }}

{{/* The headless Service, budget and policy of a component. Takes it with "named" (dict NAME PORT), "keep", and the keys of common.networkPolicy. */}}
{{- define "kit.network" -}}
{{ include "common.headlessService" (merge (dict "ports" .named) (omit . "ports")) }}
---
{{ include "common.disruptionBudget" . }}
{{- if .context.Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" . }}
{{- end }}
{{- end }}

{{/* The ConfigMap with the chart's files/ and "texts" (dict NAME TEXT). Takes the context with these, and "tls" for the files that sign a certificate. */}}
{{- define "kit.configMap" -}}
{{- $texts := deepCopy (default dict .texts) -}}
{{- range $path, $_ := .context.Files.Glob "files/*" }}{{ $_ := set $texts (base $path) ($.context.Files.Get $path) }}{{ end -}}
{{- if .tls }}{{ $texts = merge $texts (print (include "common.certificateFiles" .context) "\n" | fromYaml) }}{{ end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.metadata" .context | nindent 2 }}
data:
  {{- toYaml $texts | nindent 2 }}
{{ end }}

{{/* The kept Secret. Takes the context with "texts" (dict KEY TEXT), "remember" as common.keptMetadata does, and "tls" for the authority. */}}
{{- define "kit.keptSecret" -}}
apiVersion: v1
kind: Secret
metadata:
  {{- include "common.keptMetadata" . | nindent 2 }}
type: Opaque
data:
  {{- range $key, $text := .texts }}
  {{ $key }}: {{ $text | b64enc | quote }}
  {{- end }}
  {{- if .tls }}
  authority: {{ include "common.authority" .context | b64enc | quote }}
  {{- end }}
{{- end }}
