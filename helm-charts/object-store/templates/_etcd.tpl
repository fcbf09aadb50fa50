{{/* The etcd member in a filer's pod: a sidecar, so that it stops after the filer. Takes the root context. */}}
{{- define "objectStore.etcd" -}}
{{- $part := dict "context" . "values" .Values.etcd -}}
- name: join
  {{- include "common.containerImage" (dict "context" .) | nindent 2 }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  command: [sh, /etc/anywhere/join.sh]
  env:
    - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
    - {name: FILER, value: {{ include "objectStore.filer" . | quote }}}
    # Half of the volume: a member that catches up holds two copies.
    - {name: QUOTA_BYTES, value: {{ mul (include "common.mebibytes" .Values.persistence.size | int64) 524288 | quote }}}
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 32Mi}
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: names, mountPath: /data}
    - {name: scripts, mountPath: /etc/anywhere, readOnly: true}
- name: etcd
  restartPolicy: Always
  {{- include "common.containerImage" (dict "context" . "image" .Values.etcd.image) | nindent 2 }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  command: [/usr/local/bin/etcd, --config-file=/tmp/etcd.yaml]
  env:
    - {name: GOMEMLIMIT, value: {{ div (mul (include "common.mebibytes" .Values.etcd.resources.memory | int64) 8) 10 }}MiB}
  {{- include "common.resources" $part | nindent 2 }}
  volumeMounts:
    - {name: tmp, mountPath: /tmp}
    - {name: names, mountPath: /data}
{{- end }}
