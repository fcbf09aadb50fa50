{{- include "kafka.defaults" . -}}
{{- if .Values.metrics.enabled }}
{{- $lag := dict "context" . "component" "lag" "values" .Values.lagExporter }}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $lag | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "common.selector" $lag | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $lag | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (.Files.Get "files/lag.sh") (.Files.Get "files/admin.sh")) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $lag | nindent 6 }}
      terminationGracePeriodSeconds: 10
      containers:
        - name: lag
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/kafka/settings/lag.sh, serve]
          env:
            - {name: SERVERS, value: "{{ include "kafka.nodes" (dict "context" . "port" 9094) }}"}
          ports: [{name: metrics, containerPort: 9404}]
          startupProbe: {tcpSocket: {port: metrics}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 150}
          readinessProbe: {tcpSocket: {port: metrics}, periodSeconds: 10, timeoutSeconds: 5}
          livenessProbe: {tcpSocket: {port: metrics}, periodSeconds: 15, timeoutSeconds: 10, failureThreshold: 8}
          {{- include "common.resources" $lag | nindent 10 }}
          volumeMounts:
            - {name: settings, mountPath: /etc/kafka/settings, readOnly: true}
            - {name: auth, mountPath: /etc/kafka/auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        {{- include "kit.volumes" . | nindent 8 }}
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" $lag }}
{{- end }}
{{- end }}
