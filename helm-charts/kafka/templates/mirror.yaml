{{- include "kafka.defaults" . -}}
{{- define "kafka.mirrorMounts" -}}
- {name: mirror, mountPath: /mirror, readOnly: true}
- {name: settings, mountPath: /etc/kafka/settings, readOnly: true}
- {name: auth, mountPath: /etc/kafka/auth, readOnly: true}
{{- if eq (include "kafka.externalProtocol" .) "SASL_SSL" }}
- {name: trusted, mountPath: /etc/kafka/tls, readOnly: true}
{{- end }}
- {name: tmp, mountPath: /tmp}
{{- end }}
{{- if .Values.standby.follow }}
{{- $mirror := dict "context" . "component" "mirror" "values" .Values.standby -}}
{{- $source := list -}}
{{- range until (int .Values.replicas) }}{{ $source = append $source (printf "%s:%d" $.Values.standby.source.host (add $.Values.standby.source.port .)) }}{{ end -}}
{{- $servers := include "kafka.nodes" (dict "context" . "port" 9094) }}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "common.componentMetadata" $mirror | nindent 2 }}
data:
  mirror.py: |
    {{- .Files.Get "standby/mirror.py" | nindent 4 }}
  records.py: |
    {{- .Files.Get "backup/records.py" | nindent 4 }}
  connect.properties: |
    bootstrap.servers={{ $servers }}
    group.id=__mirror
    listeners=http://127.0.0.1:8083
    plugin.discovery=service_load
    config.providers=dir
    config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
    scheduled.rebalance.max.delay.ms=0
    offset.flush.interval.ms=1000
    offset.storage.partitions=1
    status.storage.partitions=1
    producer.compression.type=lz4
    producer.batch.size=262144
    producer.max.request.size=33554432
    {{- range list "config" "offset" "status" }}
    {{ . }}.storage.topic=__mirror-{{ . }}
    {{ . }}.storage.replication.factor=-1
    {{- end }}
    {{- range list "key" "value" "header" }}
    {{ . }}.converter=org.apache.kafka.connect.converters.ByteArrayConverter
    {{- end }}
    {{- range list "" "producer." }}
    {{ . }}security.protocol=SASL_PLAINTEXT
    {{ . }}sasl.mechanism=PLAIN
    {{ . }}sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="${dir:/etc/kafka/auth:internal-password}";
    {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "common.componentMetadata" $mirror | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels:
      {{- include "common.selector" $mirror | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "common.selector" $mirror | nindent 8 }}
      annotations:
        checksum/configuration: {{ include "common.checksum" (cat .Chart.Version .Values.auth.mechanism .Values.backup.index) }}
        checksum/passwords: {{ include "common.checksum" (include "kafka.logins" .) }}
    spec:
      {{- include "common.pod" (dict "context" . "uid" 1000) | nindent 6 }}
      {{- include "common.spread" $mirror | nindent 6 }}
      terminationGracePeriodSeconds: 10
      containers:
        - name: connect
          {{- include "common.containerImage" (dict "context" .) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          command:
            - bash
            - -c
            - until timeout 2 bash -c ">/dev/tcp/$0/9092" 2>/dev/null; do sleep 1; done; exec /opt/kafka/bin/connect-distributed.sh /mirror/connect.properties
            - {{ include "common.host" . }}
          env:
            {{- include "kafka.javaEnv" (dict "context" . "resources" .Values.standby.resources) | nindent 12 }}
          {{- include "common.resources" $mirror | nindent 10 }}
          volumeMounts:
            {{- include "kafka.mirrorMounts" . | nindent 12 }}
        - name: compare
          {{- include "common.containerImage" (dict "context" . "image" .Values.standby.compare.image) | nindent 10 }}
          {{- include "common.containerSecurity" . | nindent 10 }}
          terminationMessagePolicy: FallbackToLogsOnError
          command: [python3, /mirror/mirror.py, follow]
          env:
            - {name: SOURCE, value: {{ join "," $source | quote }}}
            - {name: SERVERS, value: {{ $servers | quote }}}
          {{- include "common.resources" (dict "context" . "values" .Values.standby.compare) | nindent 10 }}
          volumeMounts:
            {{- include "kafka.mirrorMounts" . | nindent 12 }}
      volumes:
        - name: mirror
          configMap:
            name: {{ include "common.componentName" $mirror }}
        {{- include "kit.volumes" . | nindent 8 }}
        {{- if eq (include "kafka.externalProtocol" .) "SASL_SSL" }}
        - {{ include "kafka.trustedVolume" . }}
        {{- end }}
        - name: tmp
          emptyDir: {sizeLimit: 256Mi}
{{- if .Values.networkPolicy.enabled }}
---
{{ include "common.networkPolicy" $mirror }}
{{- end }}
{{- end }}
