{{/*
Pod settings of the restricted Pod Security Standard. Takes a component with "uid", "gid" when it differs,
"arch" when its image is built for one architecture only, and "sysctls" (dict "NAME" VALUE), of those that the standard allows.
"pullSecret" is for an image of this pod alone. "stays" keeps Kubernetes' own wait for a lost node, for a pod whose work an eviction would lose.
With global.openshift the platform assigns the IDs, and the pod requests none.
With global.seLinux the pods of a namespace have one level, as on OpenShift: a pod with a random one would relabel a volume that it shares.
*/}}
{{- define "common.pod" -}}
automountServiceAccountToken: false
enableServiceLinks: false
{{- /* When a node is lost, so are DNS queries in flight: time out after one second instead of blocking the server for five. */}}
dnsConfig: {options: [{name: timeout, value: "1"}, {name: attempts, value: "3"}]}
securityContext:
  runAsNonRoot: true
  {{- if not .context.Values.global.openshift }}
  runAsUser: {{ .uid }}
  runAsGroup: {{ default .uid .gid }}
  fsGroup: {{ default .uid .gid }}
  {{- if .context.Values.global.seLinux }}
  {{- $number := sha256sum .context.Release.Namespace | adler32sum | int64 }}
  seLinuxOptions: {level: "s0:c{{ mod $number 512 }},c{{ add 512 (mod (div $number 65536) 512) }}"}
  {{- end }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .sysctls }}
  sysctls:
  {{- range $name, $value := . }}
    - {name: {{ $name }}, value: {{ $value | quote }}}
  {{- end }}
{{- end }}
{{- with compact (append (default list .context.Values.global.imagePullSecrets) (default (.context.Values.built).pullSecret .pullSecret)) }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . | quote }}
  {{- end }}
{{- end }}
{{- with .context.Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .arch }}
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/arch, operator: In, values: [{{ . }}]}]
{{- end }}
{{- /* Kubernetes would leave a pod on a lost node for five minutes. A toleration of the values for the same taint replaces this one. */}}
{{- $tolerations := .context.Values.tolerations | default list }}
{{- range $taint := ternary list (list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable") (hasKey . "stays") }}
{{- $isGiven := false }}
{{- range $tolerations }}
{{- if and (has (default "" .key) (list "" $taint)) (has (default "" .effect) (list "" "NoExecute")) }}{{ $isGiven = true }}{{ end }}
{{- end }}
{{- if not $isGiven }}
{{- $tolerations = append $tolerations (dict "key" $taint "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 30) }}
{{- end }}
{{- end }}
{{- with $tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- define "common.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{/* Image and pull policy. Takes (dict "context" $ "image" …) as common.image does. */}}
{{- define "common.containerImage" -}}
image: {{ include "common.image" . }}
imagePullPolicy: {{ default .context.Values.image.pullPolicy (dig "pullPolicy" "" (default dict .image)) }}
{{- end }}

{{/* The memory request equals its limit; CPU has a request, and a limit only if one is set. Takes a component. */}}
{{- define "common.resources" -}}
{{- $resources := (default .context.Values .values).resources -}}
{{- include "common.refuseCpu" $resources -}}
resources:
  requests:
    cpu: {{ $resources.cpu | quote }}
    memory: {{ $resources.memory }}
  limits:
    {{- with $resources.cpuLimit }}
    cpu: {{ . | quote }}
    {{- end }}
    memory: {{ $resources.memory }}
{{- end }}

{{/* Spreads the pods of a component over nodes and zones where possible. Takes a component. */}}
{{- define "common.spread" -}}
topologySpreadConstraints:
  {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
  - maxSkew: 1
    topologyKey: {{ . }}
    whenUnsatisfiable: ScheduleAnyway
    labelSelector:
      matchLabels:
        {{- include "common.selector" $ | nindent 8 }}
  {{- end }}
{{- end }}

{{/* The claim of each pod of a component. It is kept when the release is uninstalled. Takes a component; "volume" is its name (default: data). */}}
{{- define "common.claims" -}}
{{- $persistence := (default .context.Values .values).persistence -}}
persistentVolumeClaimRetentionPolicy:
  whenDeleted: Retain
  whenScaled: Retain
volumeClaimTemplates:
  - metadata:
      name: {{ default "data" .volume }}
      labels:
        {{- if eq (include "common.component" .) "server" }}
        {{- include "common.selectorLabels" .context | nindent 8 }}
        {{- else }}
        {{- include "common.selector" . | nindent 8 }}
        {{- end }}
    spec:
      accessModes: [ReadWriteOnce]
      {{- with $persistence.storageClass }}
      storageClassName: {{ . | quote }}
      {{- end }}
      resources:
        requests:
          storage: {{ $persistence.size }}
{{- end }}

{{/*
The pod of `helm test`. Takes (dict "context" $ "uid" 999 "memory" "128Mi" "script" "..."); the binding Secret is mounted at /binding.
"image" for another image than the server's, "env" for a list of variables, "suffix" for the name of a second test pod.
*/}}
{{- define "common.testPod" -}}
{{- /* A Service refuses connections for a moment after its first pod is ready. Not every image has bash. */ -}}
{{- $routed := "timeout 20 bash -c 'cd /binding; until : <>/dev/tcp/$(<host)/$(<port); do [ -e port ] && sleep 1 || exit; done' 2>/dev/null || sleep 3\n" -}}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "common.fullname" .context }}-test{{ with .suffix }}-{{ . }}{{ end }}
  namespace: {{ .context.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" .context | nindent 4 }}
    app.kubernetes.io/component: test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  restartPolicy: Never
  activeDeadlineSeconds: 180
  {{- include "common.pod" . | nindent 2 }}
  containers:
    - name: test
      {{- include "common.containerImage" . | nindent 6 }}
      terminationMessagePolicy: FallbackToLogsOnError
      {{- include "common.containerSecurity" . | nindent 6 }}
      {{- include "common.script" (print $routed .script) | nindent 6 }}
      {{- with .env }}
      env:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      resources:
        requests: {cpu: 50m, memory: {{ .memory }}}
        limits: {memory: {{ .memory }}}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: binding, mountPath: /binding, readOnly: true}
  volumes:
    - name: tmp
      emptyDir: {sizeLimit: 64Mi}
    - name: binding
      secret:
        secretName: {{ include "common.bindingName" .context }}
        defaultMode: 0440
{{- end }}

{{/* A shell script as a container's command. Takes the text. */}}
{{- define "common.script" -}}
command:
  - sh
  - -euc
  - |
    {{- . | nindent 4 }}
{{- end }}

{{/*
An idempotent Job that applies what is declared (topics, users, buckets, passwords). Its name contains a hash of its pod spec,
so only a change creates a new Job. Takes a component with "pod", the text of the pod's spec without restartPolicy, and
"seconds", its deadline (default: 900).
*/}}
{{- define "common.job" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "common.componentName" . | trunc 46 | trimSuffix "-" }}-{{ sha256sum .pod | trunc 10 }}
  namespace: {{ .context.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" .context | nindent 4 }}
    app.kubernetes.io/component: {{ include "common.component" . }}
spec:
  backoffLimit: 10
  activeDeadlineSeconds: {{ default 900 .seconds }}
  template:
    metadata:
      labels:
        {{- include "common.selector" . | nindent 8 }}
    spec:
      restartPolicy: OnFailure
      {{- .pod | nindent 6 }}
{{- end }}
