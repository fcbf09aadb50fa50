{{- include "common.refuseMove" (dict "context" . "kind" "Job") -}}
{{- include "common.sparkRefuseProgram" . -}}
{{- $command := include "common.sparkProgram" . | fromJsonArray -}}
{{- $pod := include "common.sparkDriver" (dict "context" . "command" $command) -}}
{{- /* Even a changed comment in these parts renames the Job, and an upgrade then runs the user's program again. properties.sh is free to change. */ -}}
{{- $start := include "common.file" (dict "context" . "name" "spark/start.sh") | replace "  . $settings/properties.sh\n" "" | replace "# shellcheck disable=SC1007\n" "" -}}
{{- $what := cat $pod (include "common.sparkDriverSettings" .) .Values.main.text $start .Values.run -}}
{{- $spec := include "job.run" (dict "context" . "component" "driver" "pod" $pod "what" $what) -}}
{{ include "common.runs" (dict "context" . "component" "driver" "spec" $spec "what" $what) }}
{{- include "common.monitoring" (dict "context" . "path" "/metrics/prometheus/") }}
