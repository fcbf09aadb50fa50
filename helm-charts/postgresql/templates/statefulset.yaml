{{- $patroni := include "postgresql.hasPatroni" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "common.metadata" . | nindent 2 }}
spec:
  serviceName: {{ include "common.headless" . }}
  replicas: {{ .Values.replicas }}
  # A pod that never became ready is replaced at the next change, too.
  podManagementPolicy: Parallel
  {{- if $patroni }}
  # Patroni needs a moment to count a restarted replica as synchronous again.
  minReadySeconds: 5
  {{- end }}
  selector:
    matchLabels:
      {{- include "common.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: server
  {{- include "common.claims" (dict "context" .) | nindent 2 }}
  template:
    metadata:
      labels:
        {{- include "common.selectorLabels" . | nindent 8 }}
        app.kubernetes.io/component: server
        {{- if $patroni }}
        anywhere/patroni: {{ include "postgresql.scope" . }}
        {{- end }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat (include "postgresql.configuration" .) (.Files.Glob "files/*").AsConfig (include "common.hasTls" .) .Values.tls.required (and .Values.pooler.enabled (include "postgresql.poolerConfiguration" .))) }}
        checksum/passwords: {{ include "common.checksum" (include "postgresql.restartingPasswords" .) }}
        {{- include "common.metricsAnnotations" (dict "context" . "port" 9187) | nindent 8 }}
    spec:
      {{- if $patroni }}
      {{- include "postgresql.podWithAccount" (dict "context" . "component" "patroni") | nindent 6 }}
      {{- else }}
      {{- include "common.pod" (dict "context" . "uid" 999) | nindent 6 }}
      {{- end }}
      {{- include "common.spread" (dict "context" .) | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- if or $patroni (include "postgresql.stores" .) (include "postgresql.converts" .) }}
      initContainers:
        {{- if include "postgresql.converts" . }}
        {{- include "postgresql.conversion" . | nindent 8 }}
        {{- end }}
        {{- if $patroni }}
        {{- include "postgresql.installPatroni" . | nindent 8 }}
        {{- end }}
        {{- if include "postgresql.stores" . }}
        {{- include "postgresql.store" . | nindent 8 }}
        {{- end }}
      {{- end }}
      containers:
        - name: postgresql
          {{- include "postgresql.serverImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command: [bash, /etc/postgresql/conf/start.sh]
          env:
            - {name: PGDATA, value: {{ include "postgresql.data" . }}}
            - {name: VOLUME, value: {{ include "postgresql.volume" . }}}
            - {name: DOMAIN, value: {{ include "common.podDomain" (dict "context" .) }}}
            - {name: SERVICE, value: {{ include "common.host" . }}}
            - {name: PG_MAJOR_WANTED, value: {{ include "postgresql.major" . | quote }}}
            {{- with include "postgresql.previousMajor" . }}
            - {name: UPGRADE_FROM, value: {{ quote . }}}
            {{- end }}
            {{- if .Values.auth.createDatabases }}
            - {name: APP_RIGHTS, value: CREATEDB}
            {{- end }}
            - {name: APP_USER, value: {{ .Values.auth.username | quote }}}
            - {name: APP_DATABASE, value: {{ .Values.auth.database | quote }}}
            {{- include "postgresql.storeEnv" . | nindent 12 }}
            {{- if $patroni }}
            {{- include "postgresql.patroniEnv" . | nindent 12 }}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            {{- end }}
          ports:
            - {name: postgresql, containerPort: 5432}
          {{- if $patroni }}
            - {name: patroni, containerPort: 8008}
          # A primary that is told to stop hands over to a replica after its last checkpoint, which this one shortens.
          # When all servers stop at once, the replicas stay for its last WAL.
          lifecycle:
            preStop:
              exec:
                command: [bash, -c, "timeout 30 psql -Xqh /var/run/postgresql -U postgres -c CHECKPOINT; [ ! -e $PGDATA/standby.signal ] || sleep 3"]
          {{- end }}
          # A new replica copies all data first, which may take many hours.
          startupProbe:
            exec:
              command: [bash, /etc/postgresql/conf/node.sh, started]
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 172800
          readinessProbe:
            exec:
              command: [pg_isready, --quiet, --host=127.0.0.1, --username=postgres]
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            exec:
              {{- if $patroni }}
              # Patroni restarts PostgreSQL; Kubernetes restarts Patroni.
              command: [bash, -c, '[ -e /tmp/busy ] || { exec 3<>"/dev/tcp/$POD_IP/8008" && printf "GET /liveness HTTP/1.0\r\n\r\n" >&3 && grep -q " 200 " <&3; }']
              {{- else }}
              # 2 means no response. 1 means the server is in recovery: it is left alone, like one that is still being prepared.
              command: [bash, -c, "[ -e /tmp/busy ] || pg_isready --quiet --host=127.0.0.1 --username=postgres; [ $? -lt 2 ]"]
              {{- end }}
            periodSeconds: 15
            timeoutSeconds: 10
            failureThreshold: 6
          {{- include "common.resources" (dict "context" .) | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: {{ include "postgresql.volume" . }}}
            - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
            - {name: auth, mountPath: /etc/postgresql/auth, readOnly: true}
            - {name: socket, mountPath: /var/run/postgresql}
            - {name: tmp, mountPath: /tmp}
            - {name: shared, mountPath: /dev/shm}
            {{- include "postgresql.passwdMount" . | nindent 12 }}
            {{- if include "postgresql.stores" . }}
            {{- include "postgresql.storeMounts" . | nindent 12 }}
            {{- end }}
        {{- include "postgresql.pooler" . | nindent 8 }}
        {{- include "postgresql.exporter" . | nindent 8 }}
        {{- if (.Values.clientProbe).enabled }}
        - {{ include "common.probeSidecar" (dict "context" .) | indent 10 | trim }}
          {{- include "postgresql.serverImage" (dict "context" .) | nindent 10 }}
          env:
            - {name: VOLUME, value: {{ include "postgresql.volume" . }}}
            - {name: SERVICE, value: {{ include "common.host" . }}}
            - {name: APP_DATABASE, value: {{ .Values.auth.database | quote }}}
          volumeMounts:
            - {name: data, mountPath: {{ include "postgresql.volume" . }}, readOnly: true}
            - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
            - {name: auth, mountPath: /etc/postgresql/auth, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- include "postgresql.passwdMount" . | nindent 12 }}
        {{- end }}
      volumes:
        - name: configuration
          configMap:
            name: {{ include "common.fullname" . }}
        - name: auth
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
        - name: socket
          emptyDir: {sizeLimit: 1Mi}
        {{- if include "postgresql.converts" . }}
        - name: previous
          emptyDir: {sizeLimit: 1Gi}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
        - name: shared
          emptyDir: {medium: Memory}
        {{- if include "postgresql.stores" . }}
        {{- include "postgresql.storeVolumes" . | nindent 8 }}
        {{- end }}
        {{- if .Values.metrics.enabled }}
        - name: login
          secret:
            secretName: {{ include "common.keptName" . }}
            defaultMode: 0440
            items: [{key: replication-password, path: password}]
        {{- end }}
