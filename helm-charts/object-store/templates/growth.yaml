{{/* "true" from the change of a single server to several, until the first change after its objects have moved. */}}
{{- define "objectStore.growing" -}}
{{- $before := include "common.remembered" (dict "context" . "key" "layout") -}}
{{- if and (not (include "objectStore.single" .)) (has $before (list "single" "growing")) (include "common.hasClaim" (dict "context" . "ordinal" 0)) -}}
{{- $growing := "true" -}}
{{- range dig "items" list (lookup "batch/v1" "Job" .Release.Namespace "") -}}
{{- $labels := default dict .metadata.labels -}}
{{- if and (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) (eq (get $labels "app.kubernetes.io/component") "growth") (dig "status" "succeeded" 0 .) -}}
{{- $growing = "" -}}
{{- end -}}
{{- end -}}
{{- $growing -}}
{{- end -}}
{{- end }}

{{/*
Two pods could both open the volume, so that of the Job starts when the single server, or an earlier one like it, is gone from all nodes.
It is one term: with two, the scheduler would look again only after five minutes.
*/}}
{{- define "objectStore.growthAffinity" -}}
affinity:
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/os
        labelSelector:
          matchLabels:
            {{- include "common.selectorLabels" . | nindent 12 }}
          matchExpressions:
            - {key: app.kubernetes.io/component, operator: In, values: [server, growth]}
            - {key: pod-template-hash, operator: DoesNotExist}  # not the new S3 servers
{{- end }}

{{- define "objectStore.growthPod" -}}
{{- $part := dict "context" . "component" "growth" "values" .Values.volume -}}
{{- $pod := include "common.pod" (dict "context" . "uid" 1000) | fromYaml -}}
{{- mergeOverwrite $pod (include "objectStore.growthAffinity" . | fromYaml) | toYaml }}
containers:
  - name: growth
    {{- include "common.containerImage" (dict "context" .) | nindent 4 }}
    {{- include "common.containerSecurity" . | nindent 4 }}
    command: [sh, /etc/anywhere/grow.sh]
    terminationMessagePolicy: FallbackToLogsOnError
    env:
      {{- include "objectStore.env" $part | nindent 6 }}
      {{- include "objectStore.shell" . | nindent 6 }}
      - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      - {name: COPIES, value: {{ .Values.copies | quote }}}
      - {name: PLACEMENT, value: {{ include "objectStore.placement" . | quote }}}
    {{- include "common.resources" $part | nindent 4 }}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: data, mountPath: /data}
      - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
volumes:
  - {name: tmp, emptyDir: {sizeLimit: 512Mi}}
  - {name: data, persistentVolumeClaim: {claimName: data-{{ include "common.fullname" . }}-0}}
  - {name: scripts, configMap: {name: {{ include "common.fullname" . }}}}
{{- end }}

{{- if include "objectStore.growing" . }}
{{- $job := include "common.job" (dict "context" . "component" "growth" "pod" (include "objectStore.growthPod" .)) | fromYaml }}
{{- /* It serves objects, so it never gives up. */}}
{{- $_ := set (unset $job.spec "activeDeadlineSeconds") "backoffLimit" 100000 }}
{{ toYaml $job }}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" (dict "context" . "component" "growth" "inner" (list 8080 18080)) }}
{{- end }}
{{- end }}
