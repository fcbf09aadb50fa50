"""Set the environment of kernels and terminals from the bindings in /bindings. Each kernel reads them."""

import os
from pathlib import Path


def environment(root: Path = Path("/bindings")) -> dict[str, str]:
    """Return the environment variables for the bound services."""
    found = {}

    def read(service: str, key: str) -> str:
        file = root / service / key
        return file.read_text().strip() if file.is_file() else ""

    if uri := read("spark", "uri"):
        found["SPARK_REMOTE"] = uri
    if endpoint := read("object-store", "endpoint"):
        found["AWS_ENDPOINT_URL"] = endpoint
        found["AWS_ACCESS_KEY_ID"] = read("object-store", "access-key-id")
        found["AWS_SECRET_ACCESS_KEY"] = read("object-store", "secret-access-key")
        found["AWS_REGION"] = found["AWS_DEFAULT_REGION"] = read("object-store", "region") or "us-east-1"
        found["S3_BUCKET"] = read("object-store", "bucket")
    return found


os.environ.update(environment())
