{{/*
The objects of a package with `runs`, from .Values.schedule and .Values.runOnChange. Takes a component with "spec", the text of a Job's spec,
and "what", a text whose change makes it run again.
*/}}
{{- define "common.runs" -}}
{{- $root := .context -}}
{{- $schedule := $root.Values.schedule -}}
{{- $labels := printf "%s\napp.kubernetes.io/component: %s\nanywhere/run-of: %q" (include "common.labels" $root) .component $root.Release.Name -}}
# Without a schedule it is only the template of the runs that people request.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "common.fullname" $root }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  schedule: {{ default "0 0 31 2 *" $schedule.cron | quote }}
  timeZone: {{ $schedule.timeZone | quote }}
  suspend: {{ empty $schedule.cron }}
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 600
  successfulJobsHistoryLimit: 5
  failedJobsHistoryLimit: 5
  jobTemplate:
    metadata:
      labels:
        {{- $labels | nindent 8 }}
    spec:
      {{- .spec | nindent 6 }}
{{- if has $root.Values.runOnChange (ternary (list "always" "auto") (list "always") (empty $schedule.cron)) }}
---
# Its name contains a hash of what runs, so only a change creates a new Job.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "common.fullname" $root }}-{{ sha256sum .what | trunc 10 }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- $labels | nindent 4 }}
spec:
  {{- .spec | nindent 2 }}
{{- end }}
{{- end }}
