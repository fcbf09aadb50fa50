{{- $part := dict "context" . "component" "connect" "values" .Values.connect -}}
{{- $all := list "kafka" "cassandra" "objectStore" "database" -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $part | nindent 2 }}
spec:
  replicas: 1
  # Start the new server first: sessions live in the memory of the old one and end with it.
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      {{- include "common.selector" $part | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $part | nindent 8 }}
      annotations:
        {{- include "spark.annotations" (dict "context" . "part" "connect" "port" 4040) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" (int .Values.image.user)) | nindent 6 }}
      {{- include "common.spread" $part | nindent 6 }}
      terminationGracePeriodSeconds: 60
      {{- include "common.sparkConnectors" (dict "context" . "only" $all) | nindent 6 }}
      containers:
        - name: spark
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/spark/settings/start.sh, connect]
          workingDir: /scratch
          env:
            {{- include "spark.environment" . | nindent 12 }}
            - {name: SPARK_LOCAL_DIRS, value: /scratch}
            - {name: EVENTS, value: {{ include "spark.events" . | quote }}}
            - {name: EVENTS_PATH, value: spark-events/{{ include "common.fullname" . }}}
            - name: SPARK_CONNECT_AUTHENTICATE_TOKEN
              valueFrom: {secretKeyRef: {name: {{ include "common.keptName" . }}, key: token}}
            {{- include "common.bindingEnv" (dict "context" . "only" $all) | nindent 12 }}
          ports:
            - {name: connect, containerPort: 15002}
            - {name: driver, containerPort: 7078}
            - {name: blocks, containerPort: 7079}
            - {name: metrics, containerPort: 4040}
          startupProbe:
            tcpSocket: {port: connect}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 600
          readinessProbe:
            tcpSocket: {port: connect}
            periodSeconds: 5
            timeoutSeconds: 3
          # The web UI closes when the application has ended, and Spark Connect is then unusable.
          livenessProbe:
            tcpSocket: {port: metrics}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 4
          {{- include "common.resources" $part | nindent 10 }}
          volumeMounts:
            {{- include "spark.mounts" . | nindent 12 }}
            - {name: scratch, mountPath: /scratch}
            - {name: connectors, mountPath: /connectors, readOnly: true}
            {{- if .Values.history.claim }}
            - {name: events, mountPath: /events}
            {{- end }}
            {{- include "common.bindingMounts" (dict "context" . "only" $all) | nindent 12 }}
      volumes:
        {{- include "spark.volumes" . | nindent 8 }}
        - name: scratch
          emptyDir: {sizeLimit: 2Gi}
        - name: connectors
          emptyDir: {sizeLimit: 256Mi}
        {{- with .Values.history.claim }}
        - name: events
          persistentVolumeClaim: {claimName: {{ . | quote }}}
        {{- end }}
        {{- include "common.bindingVolumes" (dict "context" . "only" $all) | nindent 8 }}
---
{{ include "common.clientService" (merge (dict "name" "connect" "port" 15002) $part) }}
---
# Its web UI has no authentication, so it is never exposed outside the cluster.
{{ include "common.clientService" (merge (dict "suffix" "pages" "service" dict "ports" (list (dict "name" "http" "port" 4040 "target" "metrics"))) $part) }}
