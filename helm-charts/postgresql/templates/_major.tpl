{{- define "postgresql.previousMajor" -}}
{{- regexFind "^[0-9]+" (dig "from" "" (default dict .Values.upgrade)) -}}
{{- end }}

{{/* "true" when server 0 converts the data of 17, or keeps it as the way back. */}}
{{- define "postgresql.converts" -}}
{{- if and (eq (include "postgresql.previousMajor" .) "17") (eq (include "postgresql.major" .) "18") }}true{{ end -}}
{{- end }}

{{/* "true" in the one upgrade that leaves the major version of upgrade.from. */}}
{{- define "postgresql.changesMajor" -}}
{{- $applied := include "common.remembered" (dict "context" . "key" "server-version") | regexFind "^[0-9]+" -}}
{{- if and $applied (eq $applied (include "postgresql.previousMajor" .)) (ne $applied (include "postgresql.major" .)) }}true{{ end -}}
{{- end }}

{{- define "postgresql.refuseMajor" -}}
{{- $old := include "common.dataVersion" . | regexFind "^[0-9]+" -}}
{{- $major := include "postgresql.major" . -}}
{{- if not (include "postgresql.changesMajor" .) -}}
{{- if and $old (ne $old $major) -}}
{{- fail (printf "\n\nPostgreSQL %s cannot read the data of PostgreSQL %s. The chart's README says under Versions how to change the major version.\n" $major $old) -}}
{{- end -}}
{{- else if include "postgresql.hasPatroni" . -}}
{{- fail "\n\nThe major version changes on one server. Set replicas to 1 in this upgrade, and add the others when it is ready.\n" -}}
{{- else if or .Values.image.tag .Values.image.digest -}}
{{- fail "\n\nimage.tag or image.digest pins the image of one major version. Empty them first.\n" -}}
{{- end -}}
{{- end }}

{{/* The init containers that convert the data: pg_upgrade needs the programs of both versions, and an official image has one. */}}
{{- define "postgresql.conversion" -}}
{{- range list (list "previous" .Values.upgrade.from "copy_programs") (list "convert" "" "convert") }}
- name: {{ first . }}
  {{- include "postgresql.serverImage" (dict "context" $ "version" (index . 1)) | nindent 2 }}
  terminationMessagePolicy: FallbackToLogsOnError
  {{- include "common.containerSecurity" $ | nindent 2 }}
  command: [bash, /etc/postgresql/conf/major.sh, {{ last . }}]
  env:
    - {name: VOLUME, value: /volume}
  {{- include "common.resources" (dict "context" $) | nindent 2 }}
  volumeMounts:
    - {name: data, mountPath: /volume}
    - {name: previous, mountPath: /previous}
    - {name: configuration, mountPath: /etc/postgresql/conf, readOnly: true}
    - {name: socket, mountPath: /var/run/postgresql}
    - {name: tmp, mountPath: /tmp}
    - {name: shared, mountPath: /dev/shm}
    {{- include "postgresql.passwdMount" $ | nindent 4 }}
{{- end }}
{{- end }}
