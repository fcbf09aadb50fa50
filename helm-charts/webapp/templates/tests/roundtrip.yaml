{{- $script := `
python - <<'END'
from http.client import HTTPConnection
from pathlib import Path

connection = HTTPConnection(Path("/binding/host").read_text(), timeout=120)
connection.request("GET", "/")
status = connection.getresponse().status
print(f"The app answered with {status}.")
raise SystemExit(status >= 500)
END
` -}}
{{ include "common.testPod" (dict "context" . "uid" 1000 "memory" "64Mi" "image" .Values.activator.image "script" (trim $script)) }}
