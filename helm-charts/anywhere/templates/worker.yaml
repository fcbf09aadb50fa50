{{- define "anywhere.beaconProbes" -}}
startupProbe:
  exec: {command: [test, -f, /var/lib/anywhere/run/beacon-{{ .kind }}]}
  periodSeconds: 2
  failureThreshold: 150
livenessProbe:
  # The process rewrites this file every few seconds while it lives.
  exec: {command: [sh, -c, "test -n \"$(find /var/lib/anywhere/run/beacon-{{ .kind }} -mmin -2)\""]}
  periodSeconds: 30
  timeoutSeconds: 10
readinessProbe:
  exec: {command: [test, -f, /var/lib/anywhere/run/beacon-{{ .kind }}]}
  periodSeconds: 5
{{- end }}
{{- include "anywhere.deployment" (dict "root" . "component" "worker" "settings" .Values.worker "charts" true "grace" .Values.worker.terminationGracePeriodSeconds "probes" (include "anywhere.beaconProbes" (dict "kind" "worker"))) }}
