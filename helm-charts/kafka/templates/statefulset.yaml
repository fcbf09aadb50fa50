{{- $alone := eq (int .Values.controllers) 0 -}}
{{- $role := ternary "node" "broker" $alone -}}
{{- $server := dict "context" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.componentMetadata" $server | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .Values.replicas }}
  # All nodes start together: a controller waits for the others. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: {{ ternary 10 0 (gt (int .Values.replicas) 1) }}
  selector:
    matchLabels:
      {{- include "common.selector" $server | nindent 6 }}
  {{- include "common.claims" $server | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $server | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "kafka.checksum" (dict "context" . "role" $role) }}
        checksum/passwords: {{ include "common.checksum" (cat (include "kafka.password" .) (include "kafka.internalPassword" .)) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $server | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- include "common.jmxDownload" . | nindent 6 }}
      containers:
        - name: kafka
          {{- include "common.containerImage" $server | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/kafka/settings/start.sh]
          env:
            - {name: ROLE, value: {{ $role }}}
            - {name: FIRST_ID, value: {{ ternary "0" "100" $alone | quote }}}
            - {name: DOMAIN, value: {{ include "common.podDomain" $server }}}
            {{- if $alone }}
            - {name: REPLICAS, value: {{ .Values.replicas | quote }}}
            {{- end }}
            - {name: APP_USER, value: {{ .Values.auth.username | quote }}}
            # The node's zone: Kubernetes 1.35 and later set it as a pod label; otherwise it is empty and rack awareness is off.
            - {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}}
            {{- if .Values.external.enabled }}
            - {name: EXTERNAL_PORT, value: {{ .Values.external.firstNodePort | int64 | quote }}}
            - name: EXTERNAL_HOST
              {{- if .Values.external.host }}
              value: {{ .Values.external.host }}
              {{- else }}
              valueFrom: {fieldRef: {fieldPath: status.hostIP}}
              {{- end }}
            {{- end }}
            {{- include "kafka.javaEnv" (dict "context" . "resources" .Values.resources "heap" .Values.settings.heap) | nindent 12 }}
          ports:
            - {name: client, containerPort: 9092}
            {{- if $alone }}
            - {name: controller, containerPort: 9093}
            {{- end }}
            - {name: internal, containerPort: 9094}
            {{- if .Values.external.enabled }}
            - {name: external, containerPort: 9095}
            {{- end }}
          # The client port opens only after a controller has admitted the broker.
          startupProbe:
            tcpSocket: {port: client}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 3600
          readinessProbe:
            tcpSocket: {port: client}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: {{ ternary "controller" "internal" $alone }}}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          {{- if gt (int .Values.replicas) 1 }}
          lifecycle:
            preStop:
              exec: {command: [bash, /etc/kafka/settings/before-stop.sh]}
          {{- end }}
          {{- include "common.resources" $server | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
            - {name: settings, mountPath: /etc/kafka/settings, readOnly: true}
            - {name: auth, mountPath: /etc/kafka/auth, readOnly: true}
            {{- if .Values.tls.enabled }}
            - {name: tls, mountPath: /etc/kafka/tls, readOnly: true}
            {{- end }}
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
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ .Values.tls.secret }}
            defaultMode: 0440
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 512Mi}
