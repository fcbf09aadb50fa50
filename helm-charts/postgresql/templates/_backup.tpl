{{/* "true" when an object store is used: for backups, or to restore one. */}}
{{- define "postgresql.stores" -}}
{{- if or .Values.backup.enabled .Values.archive.prefix .Values.restore.prefix }}true{{ end -}}
{{- end }}

{{- define "postgresql.backupPrefix" -}}
{{- default (printf "%s/%s" .Release.Namespace (include "common.fullname" .)) (or .Values.archive.prefix .Values.backup.prefix) -}}
{{- end }}

{{- define "postgresql.storeEnv" -}}
- {name: BACKUP_PREFIX, value: {{ include "postgresql.backupPrefix" . | quote }}}
- {name: BACKUP_KEEP, value: {{ .Values.backup.keep | quote }}}
- {name: BACKUP_PROCESSES, value: {{ .Values.backup.processes | quote }}}
- {name: RESTORE_PREFIX, value: {{ .Values.restore.prefix | quote }}}
{{- /* recovery_target_time takes no Z for UTC */}}
- {name: RESTORE_TIME, value: {{ .Values.restore.time | replace "Z" "+00" | quote }}}
{{- if .Values.archive.prefix }}
- {name: BACKUP_KEY, value: /etc/postgresql/archive/key}
{{- end }}
{{- if .Values.archive.restore }}
- {name: RESTORE_KEY, value: /etc/postgresql/archive/restore-key}
{{- end }}
{{- end }}

{{/* What the server mounts to use the sidecar. It gets the encryption keys, for backups in the old format. */}}
{{- define "postgresql.storeMounts" -}}
- {name: exchange, mountPath: /exchange}
{{- if or .Values.archive.prefix .Values.archive.restore }}
- {name: archive-keys, mountPath: /etc/postgresql/archive, readOnly: true}
{{- end }}
{{- end }}

{{- define "postgresql.refuseStores" -}}
{{- $archive := .Values.archive -}}
{{- if and (or .Values.backup.enabled (and .Values.restore.prefix (not $archive.restore))) (not .Values.bindings.objectStore) -}}
{{- fail (printf "\n\n%s needs an object store: name its binding Secret as bindings.objectStore.\n" (ternary "backup.enabled" "restore.prefix" .Values.backup.enabled)) -}}
{{- else if and (or $archive.prefix $archive.restore) (not $archive.secret) -}}
{{- fail "\n\narchive.prefix and archive.restore need archive.secret, the Secret with the bucket and the keys.\n" -}}
{{- else if and $archive.prefix .Values.backup.enabled -}}
{{- fail "\n\nThe WAL goes to one place: set either archive.prefix or backup.enabled.\n" -}}
{{- else if and (include "postgresql.stores" .) (ne (dig "registry" "docker.io" .Values.backup.image) "docker.io") (eq .Values.pgbackrest.image.registry "docker.io") (not .Values.global.imageRegistry) -}}
{{- fail "\n\nbackup.image names a mirror, but the sidecar is pgBackRest now, and the servers do not start without it. Set pgbackrest.image, or remove backup.image.\n" -}}
{{- else if and $archive.restore (not .Values.restore.prefix) -}}
{{- fail "\n\narchive.restore needs restore.prefix, the folder to restore from.\n" -}}
{{- end -}}
{{- end }}

{{/* The sidecar with pgBackRest. It starts before the other containers and stops after them. */}}
{{- define "postgresql.store" -}}
- name: store
  restartPolicy: Always
  {{- include "common.containerImage" (dict "context" . "image" .Values.pgbackrest.image) | nindent 2 }}
  {{- include "common.containerSecurity" . | nindent 2 }}
  command: [bash, /etc/postgresql/conf/pgbackrest.sh]
  {{- include "common.resources" (dict "context" . "values" .Values.backup) | nindent 2 }}
  volumeMounts:
    - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
    - {name: exchange, mountPath: /exchange}
    - {name: data, mountPath: {{ include "postgresql.volume" . }}}
    - {name: socket, mountPath: /var/run/postgresql}
    {{- if or .Values.archive.prefix .Values.archive.restore }}
    - {name: archive, mountPath: /archive, readOnly: true}
    - {name: identity, mountPath: /identity, readOnly: true}
    {{- end }}
    {{- include "common.bindingMounts" (dict "context" . "only" (list "objectStore")) | nindent 4 }}
{{- end }}

{{- define "postgresql.storeVolumes" -}}
- name: exchange
  emptyDir: {sizeLimit: 1Gi}
{{- if or .Values.archive.prefix .Values.archive.restore }}
- name: archive
  secret: {secretName: {{ .Values.archive.secret | quote }}, defaultMode: 0440}
- name: identity
  projected: {sources: [{serviceAccountToken: {audience: anywhere-backups, path: token}}]}
- name: archive-keys
  secret:
    secretName: {{ .Values.archive.secret | quote }}
    defaultMode: 0440
    optional: true
    items:
      - {key: is-new, path: is-new}
      {{- if .Values.archive.prefix }}
      - {key: key, path: key}
      {{- end }}
      {{- if .Values.archive.restore }}
      - {key: restore-key, path: restore-key}
      {{- end }}
{{- end }}
{{- include "common.bindingVolumes" (dict "context" . "only" (list "objectStore")) }}
{{- end }}
