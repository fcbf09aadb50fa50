{{- if .Values.history.enabled }}
{{- $part := dict "context" . "component" "history" "values" .Values.history -}}
{{- $store := ternary list (list "objectStore") (not (empty .Values.history.claim)) -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  replicas: 1
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        {{- include "spark.annotations" (dict "context" . "part" "history") | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" (int .Values.image.user)) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: 30
      {{- if $store }}
      {{- include "common.sparkConnectors" (dict "context" . "only" $store) | nindent 6 }}
      {{- end }}
      containers:
        - name: spark
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/spark/settings/start.sh, history]
          workingDir: /tmp
          env:
            {{- include "spark.environment" . | nindent 12 }}
            - {name: EVENTS, value: {{ include "spark.events" . | quote }}}
            - {name: EVENTS_PATH, value: spark-events/{{ include "common.fullname" . }}}
            - {name: SPARK_DAEMON_MEMORY, value: {{ include "spark.daemonHeap" .Values.history.resources.memory }}}
            - {name: SPARK_DAEMON_JAVA_OPTS, value: "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 {{ include "spark.javaOptions" . }}"}
            {{- if $store }}
            {{- include "common.bindingEnv" (dict "context" . "only" $store) | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 18080}
          startupProbe:
            httpGet: {path: /api/v1/version, port: http}
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /api/v1/version, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            tcpSocket: {port: http}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            {{- include "spark.mounts" . | nindent 12 }}
            - {name: scratch, mountPath: /scratch}
            {{- if $store }}
            - {name: connectors, mountPath: /connectors, readOnly: true}
            {{- include "common.bindingMounts" (dict "context" . "only" $store) | nindent 12 }}
            {{- else }}
            - {name: events, mountPath: /events}
            {{- end }}
      volumes:
        {{- include "spark.volumes" . | nindent 8 }}
        - name: scratch
          emptyDir: {sizeLimit: 2Gi}
        {{- if $store }}
        - name: connectors
          emptyDir: {sizeLimit: 256Mi}
        {{- include "common.bindingVolumes" (dict "context" . "only" $store) | nindent 8 }}
        {{- else }}
        - name: events
          persistentVolumeClaim: {claimName: {{ .Values.history.claim | quote }}}
        {{- end }}
---
{{ include "common.clientService" (merge (dict "name" "http" "port" 18080 "service" dict) $part) }}
{{- end }}
