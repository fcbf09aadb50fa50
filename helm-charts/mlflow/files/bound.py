"""The server's password and its bound services, as the variables that libpq and boto3 read."""

import os
from pathlib import Path

ARTIFACTS = "mlflow/artifacts"
VARIABLES = {
    "PGHOST": "database/host",
    "PGPORT": "database/port",
    "PGUSER": "database/username",
    "PGPASSWORD": "database/password",
    "PGDATABASE": "database/database",
    "PGSSLMODE": "database/sslmode",
    "AWS_ENDPOINT_URL": "object-store/endpoint",
    "AWS_DEFAULT_REGION": "object-store/region",
    "AWS_ACCESS_KEY_ID": "object-store/access-key-id",
    "AWS_SECRET_ACCESS_KEY": "object-store/secret-access-key",
}


def entry(path: str) -> str:
    """Return an entry of a binding, "" when it has none."""
    file = Path("/bindings", path)
    return file.read_text().strip() if file.is_file() else ""


def password() -> str:
    """Return the password of the user admin."""
    return Path("/auth/password").read_text()


def set_variables() -> None:
    """Put the bindings into the environment."""
    os.environ.update({name: value for name, path in VARIABLES.items() if (value := entry(path))})
    os.environ.update(
        PGCONNECT_TIMEOUT="10",
        AWS_EC2_METADATA_DISABLED="true",
        AWS_REQUEST_CHECKSUM_CALCULATION="when_required",  # many stores lack the newer checksums
        AWS_RESPONSE_CHECKSUM_VALIDATION="when_required",
        MLFLOW_BOTO_CLIENT_ADDRESSING_STYLE="virtual" if entry("object-store/path-style") == "false" else "path",
    )
    if entry("object-store/certificates"):
        os.environ["AWS_CA_BUNDLE"] = "/bindings/object-store/certificates"
