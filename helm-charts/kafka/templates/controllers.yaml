{{- if .Values.controllers }}
{{- $part := dict "context" . "component" "controller" "values" .Values.controller -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" $part }}
  replicas: {{ .Values.controllers }}
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  {{- include "common.claims" $part | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "kafka.checksum" (dict "context" . "role" "controller") }}
        checksum/passwords: {{ include "common.checksum" (include "kafka.internalPassword" .) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- include "common.jmxDownload" . | nindent 6 }}
      containers:
        - name: kafka
          {{- include "common.containerImage" $part | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/kafka/settings/start.sh]
          env:
            - {name: ROLE, value: controller}
            - {name: FIRST_ID, value: "0"}
            - {name: DOMAIN, value: {{ include "common.podDomain" $part }}}
            - {name: REPLICAS, value: {{ .Values.controllers | quote }}}
            {{- include "kafka.javaEnv" (dict "context" . "resources" .Values.controller.resources "role" "controller") | nindent 12 }}
          ports:
            - {name: controller, containerPort: 9093}
          startupProbe:
            tcpSocket: {port: controller}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 3600
          readinessProbe:
            tcpSocket: {port: controller}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: controller}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          # Nodes need a controller for a controlled shutdown, so controllers stop last when the release is removed.
          lifecycle:
            preStop:
              exec: {command: [sleep, "20"]}
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
            - {name: settings, mountPath: /etc/kafka/settings, readOnly: true}
            - {name: auth, mountPath: /etc/kafka/auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
        {{- include "common.jmxExporter" . | nindent 8 }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
        - name: auth
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
        - name: tmp
          emptyDir: {sizeLimit: 512Mi}
{{- end }}
