{{- define "anywhere.watcherProbes" -}}
{{- $alive := list "python" "-m" "anywhere.launcher.alive" "watcher" }}
startupProbe:
  exec: {command: {{ append $alive "30" | toJson }}}
  periodSeconds: 5
  timeoutSeconds: 10
  failureThreshold: 36
livenessProbe:
  exec: {command: {{ append $alive "180" | toJson }}}
  periodSeconds: 60
  timeoutSeconds: 20
  failureThreshold: 3
{{- end }}
{{- include "anywhere.deployment" (dict "root" . "component" "watcher" "settings" .Values.watcher "probes" (include "anywhere.watcherProbes" .)) }}
