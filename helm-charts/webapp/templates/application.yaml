{{- /* Only for an application's chart, which is made from this one. Its annotation names the binding of its database. */}}
{{- with index .Chart.Annotations "anywhere/needs" }}
{{- $secret := get $.Values.bindings . }}
{{- if $.Values.env.ANYWHERE_DRILL }}
# The copy in a drill reaches nothing but its own database, so it sends no mail and calls no webhook.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.componentMetadata" (dict "context" $ "component" "isolated") | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" (dict "context" $) | nindent 6 }}
  policyTypes: [Egress]
  egress:
    - ports: [{port: 53, protocol: UDP}, {port: 53, protocol: TCP}, {port: 5353, protocol: UDP}]
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/instance: {{ $.Release.Name }}-db}}}]
{{- else if not $secret }}
{{- fail (printf "\n\nIt needs a database. Install one with it, or set bindings.%s to the Secret of an existing one.\n" .) }}
{{- end }}
{{- end }}
