{{- $versions := list -}}
{{- range .Values.models }}{{ if gt (include "models.part" (dict "context" $ "model" .) | fromJson).values.replicas 0.0 }}{{ $versions = append $versions .version }}{{ end }}{{ end -}}
{{- $script := `
cat >/tmp/ask.py <<'END'
import json, os, urllib.error, urllib.request
from pathlib import Path

entries = {key: Path("/binding", key).read_text() for key in ("uri", "model-name", "api-key")}
model, example = f"/v2/models/{entries['model-name']}", json.loads(os.environ["EXAMPLE"])
headers = {"Content-Type": "application/json", "Authorization": "Bearer " + entries["api-key"]}

def ask(path, body=None):
    request = urllib.request.Request(entries["uri"] + path, data=body and json.dumps(body).encode(), headers=headers)
    try:
        with urllib.request.urlopen(request, timeout=60) as answer:
            return answer.status, json.loads(answer.read() or "null")
    except urllib.error.HTTPError as error:
        return error.code, None

assert ask(model + "/ready")[0] == (200 if any(json.loads(os.environ["WEIGHTS"]).values()) else 503), "the model is not ready"
for version in json.loads(os.environ["VERSIONS"]):
    code, about = ask(f"{model}/versions/{version}")
    assert (code, about["name"]) == (200, entries["model-name"]), f"the version {version} returns no metadata"
    assert ask(f"{model}/versions/{version}/ready")[0] == 200, f"the version {version} is not ready"
    if example:
        code, answer = ask(f"{model}/versions/{version}/infer", example)
        assert code == 200, f"the version {version} answers the example with {code}"
        print(version, answer["predictions"] if "predictions" in answer else [output["data"] for output in answer["outputs"]])
assert ask(f"{model}/versions/no-such-version/ready")[0] == 404, "a version that does not exist responds"
assert ask("/v2/repository/index", {})[0] == 403, "clients may change the models"
print("Each version of the model answers." if example else "Each version of the model is ready; give an example to see it answer.")
END
python /tmp/ask.py
` -}}
{{- $env := list (dict "name" "VERSIONS" "value" (toJson $versions)) (dict "name" "EXAMPLE" "value" (toJson .Values.example)) (dict "name" "WEIGHTS" "value" (include "models.weights" .)) -}}
{{ include "common.testPod" (dict "context" . "uid" 1000 "image" .Values.pip.image "memory" "64Mi" "script" (trim $script) "env" $env) }}
