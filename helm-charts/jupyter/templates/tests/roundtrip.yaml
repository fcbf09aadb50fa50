{{- $script := `
cat >/tmp/ask.py <<'END'
import json, urllib.error, urllib.request
from pathlib import Path

entries = {key: Path("/binding", key).read_text() for key in ("uri", "token")}

def ask(path, token, method="GET", body=None):
    request = urllib.request.Request(entries["uri"] + path, method=method, data=body and json.dumps(body).encode(),
                                     headers={"Authorization": f"token {token}"} if token else {})
    try:
        with urllib.request.urlopen(request, timeout=30) as answer:
            return answer.status, json.loads(answer.read() or "null")
    except urllib.error.HTTPError as error:
        return error.code, None

file = "api/contents/anywhere-test.txt"
assert ask("api/contents", "")[0] == 403, "a request without the token was accepted"
assert ask("api/contents", "wrong")[0] == 403, "a request with a wrong token was accepted"
assert ask(file, entries["token"], "PUT", {"type": "file", "format": "text", "content": "written and read"})[0] in (200, 201)
assert ask(file, entries["token"])[1]["content"] == "written and read"
assert ask(file, entries["token"], "DELETE")[0] == 204
print("JupyterLab passed the write and read test, and rejects a wrong or missing token.")
END
python /tmp/ask.py
` -}}
{{ include "common.testPod" (dict "context" . "uid" 1000 "memory" "64Mi" "script" (trim $script)) }}
