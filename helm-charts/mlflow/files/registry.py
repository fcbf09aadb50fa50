"""What the portal asks of the model registry: registry.py VERB MODEL ARGUMENT. It prints one line of JSON.

It uses the REST API, since importing MLflow takes seconds, and never loads a model.
"""

import base64
import functools
import hashlib
import json
import re
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from typing import Any

import bound

FROZEN = "mlflow/promoted"  # beside the artifacts, where no client of MLflow can write
OPEN_RUN_SECONDS = 600  # how long a version waits for its run to end, which may still log metrics
MAX_FILES, MAX_METRICS = 10_000, 200
INFINITE = 1e308  # MLflow stores infinity as the largest float
MAX_TEXTS = {"MLmodel": 4 << 20, "requirements.txt": 20_000}  # bytes


def call(path: str, body: Any = None, **query: Any) -> dict[str, Any]:
    """Return the response of the server in this pod; {} for a resource that does not exist."""
    login = base64.b64encode(f"admin:{bound.password()}".encode()).decode()
    request = urllib.request.Request(
        f"http://127.0.0.1:5000/api/2.0/mlflow/{path}?{urllib.parse.urlencode(query)}",
        data=body and json.dumps(body).encode(),
        headers={"Authorization": f"Basic {login}", "Content-Type": "application/json"},
    )
    try:
        with urllib.request.urlopen(request, timeout=15) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return {}
        sys.exit(f"MLflow answered {error.code} {error.reason}.")
    except OSError as error:
        sys.exit(f"MLflow does not answer: {error}.")


@functools.cache
def run_of(run_id: str | None) -> dict[str, Any]:
    """Return a run, {} when there is none."""
    return call("runs/get", run_id=run_id).get("run", {}) if run_id else {}


def next_version(model: str, after: str) -> dict[str, Any]:
    """Return the first version registered after a time in milliseconds, after 0 the newest; {} when there is none."""
    page = call("model-versions/search", filter=f"name = '{model}'", order_by="version_number DESC", max_results=20)
    newer = [version for version in page.get("model_versions", []) if int(version["creation_timestamp"]) > int(after)]
    if not newer:
        return {}
    version = newer[-1 if int(after) else 0]
    registered, run = int(version["creation_timestamp"]), run_of(version.get("run_id"))
    if run and run["info"]["status"] == "RUNNING" and time.time() < registered / 1000 + OPEN_RUN_SECONDS:
        return {}
    return {"number": int(version["version"]), "registered": registered, "metrics": metrics_of(version, run)}


def metrics_of(version: dict[str, Any], run: dict[str, Any]) -> dict[str, float]:
    """Return the last value of each metric of the run. Those logged for the model itself take precedence."""
    logged = re.fullmatch(r"models:/(m-\w+)", version["source"])
    model = call(f"logged-models/{logged[1]}").get("model", {}) if logged else {}
    metrics = {name: float(row["value"]) for name, row in last_metrics(run).items()}
    for name, row in last_metrics(model).items():
        # A model's metric that is NaN reads as 0, the best loss there is. Only its run has the true value.
        exact = row if row["value"] else last_metrics(run_of(row.get("run_id"))).get(name, row)
        metrics[name] = float(exact["value"])
    return dict([(name, value) for name, value in metrics.items() if abs(value) < INFINITE][:MAX_METRICS])


def last_metrics(owner: dict[str, Any]) -> dict[str, Any]:
    """Return the last row of each metric of a run or a model."""
    rows = sorted(owner.get("data", {}).get("metrics", []), key=lambda row: (row.get("step", 0), row["timestamp"]))
    return {row["key"]: row for row in rows}


def folder_of(model: str, number: str) -> str:
    """Return the prefix of a version's files in the bucket; exit when they are not to be served."""
    version = call("model-versions/get", name=model, version=number).get("model_version", {})
    if run_of(version.get("run_id")).get("info", {}).get("status") in ("FAILED", "KILLED"):
        sys.exit("The run that registered it has failed or was killed.")
    uri = call("model-versions/get-download-uri", name=model, version=number).get("artifact_uri")
    if uri is None:
        sys.exit(f"MLflow has no version {number} of {model}.")
    if (in_run := re.fullmatch(r"runs:/(\w+)(/.*)", uri)) and (run := run_of(in_run[1])):
        uri = run["info"]["artifact_uri"] + in_run[2]
    parts = urllib.parse.urlsplit(uri)
    if parts.scheme != "mlflow-artifacts" or ".." in parts.path.split("/"):
        sys.exit("Its files are not stored by this MLflow. Log the model with log_model, and register that.")
    return f"{bound.ARTIFACTS}/{parts.path.strip('/')}/"


def freeze(model: str, number: str) -> dict[str, Any]:
    """Copy a version's files to a folder named after their digest, and return what serving them needs."""
    import boto3.s3.transfer
    import botocore.config

    bound.set_variables()
    style = "virtual" if bound.entry("object-store/path-style") == "false" else "path"
    store = boto3.client("s3", config=botocore.config.Config(s3={"addressing_style": style}))
    bucket, folder = bound.entry("object-store/bucket"), folder_of(model, number)
    pages = store.get_paginator("list_objects_v2").paginate(Bucket=bucket, Prefix=folder)
    keys = {item["Key"] for page in pages for item in page.get("Contents", []) if not item["Key"].endswith("/")}
    paths = sorted({key.removeprefix(folder) for key in keys} - {"registered_model_meta"})
    if len(paths) > MAX_FILES:
        sys.exit(f"It has {len(paths)} files, and the limit is {MAX_FILES}.")
    whole, texts, etags = hashlib.sha256(), {}, {}
    for path in paths:
        digest, file = hashlib.sha256(), store.get_object(Bucket=bucket, Key=folder + path)
        etags[path] = file["ETag"]
        for block in file["Body"].iter_chunks(1 << 20):
            digest.update(block)
            if path in MAX_TEXTS:
                texts[path] = texts.get(path, b"") + block
                if len(texts[path]) > MAX_TEXTS[path]:
                    sys.exit(f"Its {path} is larger than {MAX_TEXTS[path]} bytes.")
        whole.update(f"{digest.hexdigest()}  {path}\n".encode())
    environment, target = environment_of(texts), f"{FROZEN}/{whole.hexdigest()}/"
    at_once = boto3.s3.transfer.TransferConfig(multipart_threshold=1 << 30, multipart_chunksize=1 << 28)
    for path in paths:
        unchanged = {"CopySourceIfMatch": etags[path]}
        store.copy({"Bucket": bucket, "Key": folder + path}, bucket, target + path, unchanged, Config=at_once)
    return {"digest": whole.hexdigest(), "uri": f"s3://{bucket}/{target}", **environment}


def environment_of(texts: dict[str, bytes]) -> dict[str, str]:
    """Return the Python version and the requirements of a model; exit when it cannot be served."""
    import yaml

    if missing := [name for name in MAX_TEXTS if name not in texts]:
        sys.exit(f"It has no {missing[0]}. Log the model with log_model, and register that.")
    try:
        description = yaml.safe_load(texts["MLmodel"])
        python = str(description["flavors"]["python_function"]["python_version"])
    except (yaml.YAMLError, KeyError, TypeError):
        sys.exit("Its MLmodel has no flavor python_function, so it cannot predict.")
    if not description.get("signature") and not description.get("saved_input_example_info"):
        sys.exit("It has neither a signature nor an input example. Pass input_example to log_model.")
    requirements = texts["requirements.txt"].decode("utf-8-sig", errors="replace")
    return {"python": ".".join(python.split(".")[:2]), "requirements": requirements}


def alias(model: str, number: str, name: str) -> dict[str, Any]:
    """Point an alias at a version."""
    return call("registered-models/alias", {"name": model, "version": number, "alias": name})


if __name__ == "__main__":
    print(json.dumps({"next": next_version, "freeze": freeze, "alias": alias}[sys.argv[1]](*sys.argv[2:])))
