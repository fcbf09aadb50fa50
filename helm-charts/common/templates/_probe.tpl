{{/*
Repeats the package's probe as a liveness probe that never restarts its container. The kubelet reports each failure as an Event, which
changes nothing about the pod. Of a StatefulSet only the first pod probes. The server's words stay out of the Event: they may have secrets.
Takes (dict "context" $), "command" in place of that of the last `probe` in package.yaml, and "seconds" between two probes.
*/}}
{{- define "common.repeatedProbe" -}}
{{- $root := .context -}}
{{- $words := list -}}
{{- range .command | default (last (($root.Files.Get "package.yaml" | fromYaml).probe | default (list dict))).command -}}
{{- $word := . | replace "{release}" (include "common.fullname" $root) | replace "{namespace}" $root.Release.Namespace -}}
{{- range regexFindAll "[{]values[.][A-Za-z.]+[}]" $word -1 -}}
{{- $value := $root.Values }}{{ range trimAll "{}" . | splitList "." | rest }}{{ $value = get $value . }}{{ end -}}
{{- $word = replace . (toString $value) $word -}}
{{- end -}}
{{- $words = append $words $word -}}
{{- end -}}
{{- $script := `case ${HOSTNAME##*-} in [1-9] | [1-9][0-9]) exit 0 ;; esac
REPEATED=true timeout 12 "$@" >/tmp/probe.log 2>&1
case $? in 0 | 77 | 126 | 127) ;; *) echo "The probe as a client fails. The file /tmp/probe.log says why."; exit 1 ;; esac` -}}
{{- $command := list -}}
{{- /* The kubelet reads $$ as $, and $(NAME) as a variable. */ -}}
{{- range concat (list "sh" "-c" $script "probe") $words }}{{ $command = append $command (replace "$" "$$" .) }}{{ end -}}
{{- $seconds := default 40 .seconds -}}
{{- dict "exec" (dict "command" $command) "initialDelaySeconds" 15 "periodSeconds" $seconds "timeoutSeconds" 20 "failureThreshold" 2147483647 | toJson -}}
{{- end }}

{{/*
A sidecar that only sleeps and has that probe, without its image, variables and mounts. Takes the same.
It has a CPU limit if the server has one, since a quota on limits refuses a container without.
*/}}
{{- define "common.probeSidecar" -}}
{{- $values := deepCopy .context.Values.clientProbe -}}
{{- if .context.Values.resources.cpuLimit }}{{ $_ := set $values.resources "cpuLimit" (default "250m" $values.resources.cpuLimit) }}{{ end -}}
name: probe
command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]
livenessProbe: {{ include "common.repeatedProbe" . }}
{{ include "common.containerSecurity" . }}
{{ include "common.resources" (dict "context" .context "values" $values) }}
{{- end }}
