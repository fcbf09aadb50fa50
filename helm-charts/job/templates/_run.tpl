{{- define "job.image" -}}
image: {{ .Values.built.image | default (include "common.image" (dict "context" .)) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{/* The shell script of a worker; nothing for the image's own command. */}}
{{- define "job.script" -}}
{{- $source := .Values.source -}}
{{- if and (or $source.git.url $source.upload $source.files) (not .Values.built.image) -}}
echo "Only the portal builds a source. With Helm alone, set image instead." >&2; exit 1
{{- else if trim .Values.command -}}
{{- .Values.command | trimPrefix "\ufeff" | replace "\r\n" "\n" -}}
{{- else if dig "processes" "job" "" .Values.built -}}
{{- .Values.built.processes.job -}}
{{- else if has .Values.built.builder (list "dockerfile" "go" "java") -}}
{{- else if .Values.built.image -}}
echo "There is nothing to run. Set command, or add a line job: COMMAND to the Procfile." >&2; exit 1
{{- else if and (eq .Values.image.repository "library/python") (not .Values.arguments) -}}
echo "This job has nothing to do yet. Set its command, and its image or repository."
{{- end -}}
{{- end }}

{{/* Runs the script in $1. A plain shell would die of SIGTERM at once; this one passes it on and waits for the program. */}}
{{- define "job.shell" -}}
script=$1; shift
{{- /* GKE mounts the driver there, and only NVIDIA's own images look there by themselves. */}}
{{- if .Values.gpu.count }}
export LD_LIBRARY_PATH="${LD_LIBRARY_PATH:+$LD_LIBRARY_PATH:}/usr/local/nvidia/lib64" PATH="$PATH:/usr/local/nvidia/bin"
{{- end }}
trap 'trap "" TERM; kill 0; wait; exit 143' TERM
/bin/sh -ec "trap 'exit 143' TERM; $script" job "$@" &
wait $!
{{- end }}

{{/* How workers find each other: the variables of torch.distributed, of torchrun (PET_) and of TensorFlow. */}}
{{- define "job.peers" -}}
- {name: RUN_NAME, valueFrom: {fieldRef: {fieldPath: "metadata.labels['batch.kubernetes.io/job-name']"}}}
- {name: WORLD_SIZE, value: "{{ .Values.workers }}"}
- {name: MASTER_PORT, value: "29500"}
{{- if eq (int .Values.workers) 1 }}
- {name: RANK, value: "0"}
- {name: MASTER_ADDR, value: localhost}
{{- else }}
{{- $addresses := list }}
{{- range until (int .Values.workers) }}{{ $addresses = append $addresses (printf "$(RUN_NAME)-%d.%s:29500" . (include "common.fullname" $)) }}{{ end }}
- {name: RANK, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['batch.kubernetes.io/job-completion-index']"}}}
- {name: MASTER_ADDR, value: "$(RUN_NAME)-0.{{ include "common.fullname" . }}"}
- {name: PET_NNODES, value: $(WORLD_SIZE)}
- {name: PET_NODE_RANK, value: $(RANK)}
- {name: PET_MASTER_ADDR, value: $(MASTER_ADDR)}
- {name: PET_MASTER_PORT, value: $(MASTER_PORT)}
- {name: TF_CONFIG, value: '{"cluster": {"worker": {{ toJson $addresses }}}, "task": {"type": "worker", "index": $(RANK)}}'}
{{- end }}
{{- end }}

{{/* The spec of a run's Job. */}}
{{- define "job.run" -}}
{{- $workers := int .Values.workers -}}
{{- if gt $workers 1 -}}
completionMode: Indexed
completions: {{ $workers }}
parallelism: {{ $workers }}
{{- /* The others fail with a lost worker, so each has retries of its own. */}}
backoffLimitPerIndex: {{ .Values.retries }}
maxFailedIndexes: 0
{{ end -}}
backoffLimit: {{ mul .Values.retries $workers }}
{{- with .Values.timeoutSeconds }}
activeDeadlineSeconds: {{ int . }}
{{- end }}
podFailurePolicy:
  rules:
    - action: Ignore
      onPodConditions: [{type: DisruptionTarget, status: "True"}]
template:
  metadata:
    labels:
      {{- include "common.selector" (dict "context" . "component" "worker") | nindent 6 }}
    annotations:
      {{- include "common.environmentChecksum" . | nindent 6 }}
  spec:
    {{- include "job.pod" . | nindent 4 }}
{{- end }}

{{- define "job.pod" -}}
{{- $gpu := .Values.gpu -}}
{{- $user := .Values.user | default .Values.built.user -}}
{{- $pod := include "common.pod" (dict "context" . "uid" (int (default 1000 $user)) "stays" true) | fromYaml -}}
{{- $size := include "common.resources" (dict "context" .) | fromYaml -}}
{{- with .Values.resources.disk }}{{ range $size.resources }}{{ $_ := set . "ephemeral-storage" $.Values.resources.disk }}{{ end }}{{ end -}}
{{- $security := include "common.containerSecurity" . | fromYaml -}}
{{- $_ := set $security.securityContext "readOnlyRootFilesystem" false -}}
{{- if $gpu.count -}}
{{- $_ := set $size.resources.limits $gpu.resource (toString $gpu.count) -}}
{{- $_ := set $pod "tolerations" (append .Values.tolerations (dict "key" $gpu.resource "operator" "Exists" "effect" "NoSchedule")) -}}
{{- with $gpu.runtimeClass }}{{ $_ := set $pod "runtimeClassName" . }}{{ end -}}
{{- end -}}
{{- /* PyTorch asks for the user's name, which an image does not have for every ID. */ -}}
{{- $defaults := dict "USER" "job" "PYTHONUNBUFFERED" "1" "PET_NPROC_PER_NODE" (max 1 $gpu.count) -}}
{{- if not $user }}{{ $_ := set $defaults "HOME" "/tmp" }}{{ end -}}
{{ toYaml $pod }}
restartPolicy: Never
subdomain: {{ include "common.fullname" . }}
{{- /* As process 1, a program without a handler would ignore SIGTERM. */}}
shareProcessNamespace: true
terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
containers:
  - name: worker
    {{- include "job.image" . | nindent 4 }}
    {{- with include "job.script" . }}
    command: [/bin/sh, -c, {{ include "common.verbatim" (include "job.shell" $) }}, job, {{ include "common.verbatim" . }}]
    {{- end }}
    {{- with .Values.arguments }}
    args:
      {{- range . }}
      - {{ include "common.verbatim" . }}
      {{- end }}
    {{- end }}
    {{- include "common.environment" (dict "context" . "defaults" $defaults "more" (include "job.peers" . | fromYamlArray)) | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- toYaml $security | nindent 4 }}
    {{- toYaml $size | nindent 4 }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: shm, mountPath: /dev/shm}
      {{- if .Values.volume.claim }}
      - {name: data, mountPath: /data}
      {{- end }}
      {{- include "common.bindingMounts" (dict "context" .) | nindent 6 }}
volumes:
  - name: tmp
    emptyDir: {sizeLimit: {{ .Values.scratch }}}
  - name: shm
    emptyDir: {medium: Memory, sizeLimit: {{ .Values.resources.memory }}}
  {{- with .Values.volume.claim }}
  - name: data
    persistentVolumeClaim: {claimName: {{ quote . }}}
  {{- end }}
  {{- include "common.bindingVolumes" (dict "context" .) | nindent 2 }}
{{- end }}

{{- define "job.refuse" -}}
{{- include "common.refuseMove" (dict "context" . "kind" "Job") -}}
{{- include "common.refuseEnvironment" . -}}
{{- if and (gt (int .Values.workers) 1) (gt (len (include "common.fullname" .)) 49) -}}
{{- fail "\n\nThe name of a job with several workers has at most 49 characters, since it begins their host names. Choose a shorter one.\n" -}}
{{- end -}}
{{- range include "job.peers" . | fromYamlArray -}}
{{- if or (hasKey $.Values.env .name) (hasKey $.Values.secrets .name) }}{{ fail (printf "\n\nThe chart sets %s for each worker. Remove it from env and secrets; the command may still change it.\n" .name) }}{{ end -}}
{{- end -}}
{{- $claim := .Values.volume.claim -}}
{{- if and $claim (include "common.reached" .Release.Namespace) (not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace $claim)) -}}
{{- fail (printf "\n\nvolume.claim names %s, which is not in the namespace %s. Create it there first, or leave the value empty.\n" $claim .Release.Namespace) -}}
{{- end -}}
{{- end }}
