{{- define "STARTER.server" -}}
uid: 999
data: /data
ports:
  - {name: client, port: 6379}
container:
  command: [valkey-server, /auth/server.conf]
secretFiles:
  server.conf: |
    dir /data
    appendonly yes
    appendfsync always
    user default off
    {{- range include "kit.users" . | fromJsonArray }}
    user {{ .login }} on #{{ sha256sum .password }} ~* &* +@all -@admin
    {{- end }}
restartsOn:
  users: {{ include "kit.users" . | sha256sum }}
binding:
  entries: {uri: "redis://{userinfo}@{host}:{port}"}
{{- end }}
{{ include "kit.server" (dict "context" . "server" (include "STARTER.server" .)) }}
