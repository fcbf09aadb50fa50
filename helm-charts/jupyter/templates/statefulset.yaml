{{- $base := include "jupyter.base" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .Values.replicas }}
  # A pod that never became ready is replaced at the next change, too.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      {{- include "common.selector" (dict "context" .) | nindent 6 }}
  {{- include "common.claims" (dict "context" . "volume" "home") | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" (dict "context" .) | nindent 8 }}
      annotations:
        checksum/settings: {{ include "common.checksum" (cat (include "jupyter.settings" .) (.Files.Get "files/server.py") (.Files.Get "files/start.py") (.Files.Get "files/bindings.py")) }}
        checksum/token: {{ include "common.checksum" (include "jupyter.token" .) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9404) | nindent 8 }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000 "gid" 100) | nindent 6 }}
      {{- include "common.spread" (dict "context" .) | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- if include "jupyter.hasSource" . }}
      initContainers:
        - name: notebooks
          {{- include "jupyter.image" . | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [python, /etc/anywhere/source.py]
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - {name: HOME, value: /home/jovyan}
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 256Mi}
          volumeMounts:
            - {name: home, mountPath: /home/jovyan}
            - {name: settings, mountPath: /etc/anywhere, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if .Values.source.git.secret }}
            - {name: git, mountPath: /etc/anywhere-git, readOnly: true}
            {{- end }}
      {{- end }}
      containers:
        - name: jupyter
          {{- include "jupyter.image" . | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [tini, --, python, /etc/anywhere/start.py]
          env:
            - {name: HOME, value: /home/jovyan}
            - {name: JUPYTER_RUNTIME_DIR, value: /tmp/jupyter}
            - {name: JUPYTER_CONFIG_PATH, value: /etc/anywhere-lab}
            {{- include "common.bindingEnv" (dict "context" .) | nindent 12 }}
          ports:
            - {name: http, containerPort: 8888}
            {{- if .Values.metrics.enabled }}
            - {name: metrics, containerPort: 9404}
            {{- end }}
          startupProbe:
            httpGet: {path: {{ $base }}api, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # A briefly slow server is still the only one, so it is not taken away from its user.
          readinessProbe:
            tcpSocket: {port: http}
            periodSeconds: 5
            timeoutSeconds: 10
            failureThreshold: 6
          livenessProbe:
            tcpSocket: {port: http}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 8
          {{- include "common.resources" (dict "context" .) | nindent 10 }}
          volumeMounts:
            - {name: home, mountPath: /home/jovyan}
            - {name: settings, mountPath: /etc/anywhere, readOnly: true}
            # Each kernel rereads the bindings when it starts.
            - {name: kernels, mountPath: /etc/ipython/startup, readOnly: true}
            - {name: lab, mountPath: /etc/anywhere-lab, readOnly: true}
            - {name: auth, mountPath: /etc/anywhere-auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- include "common.bindingMounts" (dict "context" .) | nindent 12 }}
      volumes:
        - name: settings
          configMap:
            name: {{ include "common.fullname" . }}
        - name: kernels
          configMap:
            name: {{ include "common.fullname" . }}
            items: [{key: bindings.py, path: 00-bindings.py}]
        - name: lab
          configMap:
            name: {{ include "common.fullname" . }}
            items: [{key: page_config.json, path: labconfig/page_config.json}]
        - name: auth
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
        {{- with .Values.source.git.secret }}
        - name: git
          secret:
            secretName: {{ . | quote }}
            defaultMode: 0440
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 1Gi}
        {{- include "common.bindingVolumes" (dict "context" .) | nindent 8 }}
