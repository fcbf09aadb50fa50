{{- $script := `
python - <<'END'
import base64, hashlib
from http.client import HTTPConnection
from pathlib import Path

host, username, password = (Path("/binding", key).read_text() for key in ("host", "username", "password"))

def ask(method, path, body=None, password=password):
    connection = HTTPConnection(host, 5000, timeout=30)
    connection.request(method, path, body, {"Authorization": "Basic " + base64.b64encode(f"{username}:{password}".encode()).decode()})
    return connection.getresponse()

assert ask("GET", "/v2/", password="wrong").status == 401, "a wrong password was accepted"
digest = "sha256:" + hashlib.sha256(b"layer").hexdigest()
upload = ask("POST", "/v2/anywhere-test/blobs/uploads/").headers["Location"]
assert ask("PUT", f"{upload}&digest={digest}", b"layer").status == 201
assert ask("GET", f"/v2/anywhere-test/blobs/{digest}").read() == b"layer"
print("The registry passed the write and read test, and rejects a wrong password.")
END
` -}}
{{ include "common.testPod" (dict "context" . "uid" 1000 "memory" "64Mi" "image" .Values.pythonImage "script" (trim $script)) }}
