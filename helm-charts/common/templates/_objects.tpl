{{/* Gives every pod of a component a DNS name, even before it is ready. Takes a component with "ports" (dict "postgresql" 5432); "ready" true: ready pods only;
"keep" true: it outlives the release, for pods that need each other during shutdown. */}}
{{- define "common.headlessService" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "common.headless" . }}
  namespace: {{ .context.Release.Namespace | quote }}
  labels:
    {{- include "common.labels" .context | nindent 4 }}
  {{- if .keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
spec:
  clusterIP: None
  publishNotReadyAddresses: {{ not .ready }}
  selector:
    {{- include "common.selector" . | nindent 4 }}
  ports:
    {{- range $name, $port := .ports }}
    - {name: {{ $name }}, port: {{ $port }}, targetPort: {{ $name }}}
    {{- end }}
{{- end }}

{{/*
The Service that clients connect to. Takes a component with "name" and "port", or with "ports" for several, a list of (dict "name" "port").
Type, node port (of the first port) and annotations come from .Values.service, or from "service" ({} for one inside the cluster).
"selector" for more labels that the pods must have, "suffix" to append to the name.
*/}}
{{- define "common.clientService" -}}
{{- $service := hasKey . "service" | ternary .service .context.Values.service | default dict -}}
{{- $ports := default (list (dict "name" .name "port" .port)) .ports -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
  {{- with $service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ default "ClusterIP" $service.type }}
  {{- if and $service.allowedAddresses (eq $service.type "LoadBalancer") }}
  loadBalancerSourceRanges: {{ toJson $service.allowedAddresses }}
  {{- end }}
  selector:
    {{- include "common.selector" . | nindent 4 }}
    {{- with .selector }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  ports:
    {{- range $number, $port := $ports }}
    - name: {{ $port.name }}
      port: {{ $port.port }}
      targetPort: {{ default $port.name $port.target }}
      {{- if and (eq $number 0) $service.nodePort (ne (default "ClusterIP" $service.type) "ClusterIP") }}
      nodePort: {{ $service.nodePort }}
      {{- end }}
    {{- end }}
{{- end }}

{{/* An Ingress of .Values.ingress {enabled, className, host, path, tls, annotations, gateway}, or an HTTPRoute where it names a Gateway. Takes a component with the Service's port: "port" is its name, "number" its number.
"timeout" is the longest request of an HTTPRoute (default: no limit) unless ingress.gatewayTimeout is set; Envoy Gateway's own default is 15 s. */}}
{{- define "common.ingress" -}}
{{- $ingress := .context.Values.ingress -}}
{{- if not $ingress.host }}{{ fail "\n\ningress.enabled needs ingress.host, the host name that users open.\n" }}{{ end -}}
{{- if $ingress.gateway -}}
{{- $gateway := splitList "/" $ingress.gateway -}}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
spec:
  parentRefs:
    - {namespace: {{ first $gateway }}, name: {{ last $gateway }}}
  hostnames: [{{ $ingress.host | quote }}]
  rules:
    - matches:
        - path: {type: PathPrefix, value: {{ default "/" $ingress.path }}}
      backendRefs:
        - name: {{ include "common.componentName" . }}
          port: {{ .number }}
      {{- with hasKey $ingress "gatewayTimeout" | ternary $ingress.gatewayTimeout (default "0s" .timeout) }}
      timeouts: {request: {{ . }}}
      {{- end }}
{{- else -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
  {{- with $ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with $ingress.tls }}
  tls:
    - secretName: {{ . | quote }}
      hosts: [{{ $ingress.host | quote }}]
  {{- end }}
  rules:
    - host: {{ $ingress.host | quote }}
      http:
        paths:
          - path: {{ default "/" $ingress.path }}
            pathType: Prefix
            backend:
              service:
                name: {{ include "common.componentName" . }}
                port: {name: {{ .port }}}
{{- end }}
{{- end }}

{{/* One pod of a component at a time may be evicted, and an unhealthy pod never blocks a drain. Takes a component. */}}
{{- define "common.disruptionBudget" -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "common.selector" . | nindent 6 }}
{{- end }}

{{/* Scales the Deployment (or "kind") of a component by CPU utilization. Takes a component; reads values.autoscaling {minimum, maximum, cpuPercent}. */}}
{{- define "common.autoscaler" -}}
{{- $auto := (default .context.Values .values).autoscaling -}}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: {{ default "Deployment" .kind }}
    name: {{ include "common.componentName" . }}
  minReplicas: {{ $auto.minimum }}
  maxReplicas: {{ $auto.maximum }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: {{ $auto.cpuPercent }}}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 300}
{{- end }}

{{/*
The NetworkPolicy of a component. Takes a component with "ports" (list "client") for clients, "inner" for pods of the release only,
and "open" for everybody. With metrics.enabled, every pod of the cluster may read the port "metrics".
*/}}
{{- define "common.networkPolicy" -}}
{{- $clients := .context.Values.networkPolicy.clients -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  {{- include "common.componentMetadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      {{- include "common.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- with .ports }}
    - ports:
        {{- range . }}
        - port: {{ . }}
        {{- end }}
      {{- if eq $clients "namespace" }}
      from:
        - podSelector: {}
        {{- range $.context.Values.networkPolicy.namespaces }}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{ . | quote }}}}
        {{- end }}
      {{- else if eq $clients "cluster" }}
      from:
        - namespaceSelector: {}
      {{- end }}
    {{- end }}
    {{- with .inner }}
    - ports:
        {{- range . }}
        - port: {{ . }}
        {{- end }}
      from:
        - podSelector:
            matchLabels:
              {{- include "common.selectorLabels" $.context | nindent 14 }}
    {{- end }}
    {{- with .open }}
    - ports:
        {{- range . }}
        - port: {{ . }}
        {{- end }}
    {{- end }}
    {{- if dig "enabled" false (.context.Values.metrics | default dict) }}
    - ports:
        - port: metrics
      from:
        - namespaceSelector: {}
    {{- end }}
    {{- if not (or .ports .inner .open (dig "enabled" false (.context.Values.metrics | default dict))) }} []{{ end }}
{{- end }}
