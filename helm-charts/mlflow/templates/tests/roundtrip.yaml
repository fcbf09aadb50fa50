{{- $script := `
export HOME=/tmp USER=test MLFLOW_DISABLE_TELEMETRY=true GIT_PYTHON_REFRESH=quiet MLFLOW_TRACKING_URI="$(cat /binding/uri)"
export MLFLOW_TRACKING_USERNAME="$(cat /binding/username)" MLFLOW_TRACKING_PASSWORD="$(cat /binding/password)"
python - <<'END'
import mlflow, requests

mlflow.set_experiment("helm-test")
with mlflow.start_run() as run:
    mlflow.log_text("written and read", "test.txt")
assert mlflow.artifacts.load_text(run.info.artifact_uri + "/test.txt") == "written and read"
mlflow.delete_run(run.info.run_id)
for path in ("mlflow/registered-models/search", "mlflow-artifacts/artifacts/any"):
    for login in (None, ("admin", "wrong")):
        assert requests.get(f"{mlflow.get_tracking_uri()}/api/2.0/{path}", auth=login, timeout=30).status_code == 401
print("MLflow passed the write and read test, and rejects a wrong or missing password.")
END
` -}}
{{ include "common.testPod" (dict "context" . "image" (include "mlflow.image" . | fromJson) "uid" 1000 "memory" "384Mi" "script" (trim $script)) }}
