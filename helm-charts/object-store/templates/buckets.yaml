{{- define "objectStore.bucketsScript" -}}
umask 077
at={{ include "objectStore.endpoint" . }}
printf 'user = "%s:%s"\n' "$(cat /auth/admin-access-key-id)" "$(cat /auth/admin-secret-access-key)" >/tmp/login
# Prints the HTTP status. While a server is being replaced there is no response, or a temporary error: retry for up to five minutes.
ask() {
  until=$(($(date +%s) + 300))
  while :; do
    rm -f /tmp/answer
    got=$(curl -s -K /tmp/login --aws-sigv4 aws:amz:us-east-1:s3 --max-time 30 -o /tmp/answer -w '%{http_code}' "$@") || true
    case $got in 000 | 500 | 502 | 503 | 504) ;; *) break ;; esac
    [ "$(date +%s)" -lt $until ] || break
    sleep 2
  done
  echo "$got"
}
refused() { echo "$1: $(cat /tmp/answer 2>/dev/null)"; exit 1; }

echo "waiting for a server that has the users of this revision"
printf 'user = "{{ include "objectStore.revisionKeyId" . }}:%s"\n' "$(cat /auth/admin-secret-access-key)" >/tmp/revision
until curl -sf -K /tmp/revision --aws-sigv4 aws:amz:us-east-1:s3 --max-time 15 -o /dev/null $at/; do sleep 2; done

bucket() {
  [ "$(ask -I "$at/$1")" = 200 ] || [ "$(ask -X PUT "$at/$1")" = 200 ] || [ "$(ask -I "$at/$1")" = 200 ] || refused "cannot create the bucket $1"
  echo "the bucket $1 exists"
}
versioning() {
  http_status=$(ask "$at/$1?versioning=") || true
  [ "$http_status" = 200 ] || refused "cannot read the versioning of $1"
  now=$(sed -n 's/.*<Status>\(.*\)<.Status>.*/\1/p' /tmp/answer)
  [ "$now" = "$2" ] || [ "${now:-none}${2}" = noneSuspended ] || {
    body="<VersioningConfiguration><Status>$2</Status></VersioningConfiguration>"
    sum=$(printf %s "$body" | sha256sum | cut -d' ' -f1)
    [ "$(ask -X PUT -H "x-amz-content-sha256: $sum" --data-binary "$body" "$at/$1?versioning=")" = 200 ] || refused "cannot set the versioning of $1"
    echo "versioning of $1: $2"
  }
}
{{- range .Values.buckets }}
bucket {{ .name }}
versioning {{ .name }} {{ ternary "Enabled" "Suspended" (default false .versioning) }}
{{- end }}
{{- end }}
{{- define "objectStore.bucketsPod" -}}
{{- include "common.pod" (dict "context" . "uid" 100) }}
containers:
  - name: buckets
    {{- include "common.containerImage" (dict "context" . "image" .Values.tools.image) | nindent 4 }}
    terminationMessagePolicy: FallbackToLogsOnError
    {{- include "common.containerSecurity" . | nindent 4 }}
    {{- include "common.script" (include "objectStore.bucketsScript" .) | nindent 4 }}
    resources:
      requests: {cpu: 10m, memory: 32Mi}
      limits: {memory: 32Mi}
    volumeMounts:
      - {name: tmp, mountPath: /tmp}
      - {name: auth, mountPath: /auth, readOnly: true}
volumes:
  - name: tmp
    emptyDir: {sizeLimit: 8Mi}
  - name: auth
    secret:
      secretName: {{ include "common.keptName" . }}
      defaultMode: 0440
      items:
        - {key: admin-access-key-id, path: admin-access-key-id}
        - {key: admin-secret-access-key, path: admin-secret-access-key}
{{- end }}
{{ include "common.job" (dict "context" . "component" "buckets" "seconds" (empty (include "objectStore.growing" .) | ternary 3600 86400) "pod" (include "objectStore.bucketsPod" .)) }}
