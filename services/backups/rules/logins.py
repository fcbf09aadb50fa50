"""How pods sign in to the bucket: with access keys, or as an AWS role that they assume with a token of the cluster."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

KEYS = ("access_key_id", "secret_access_key")
FIELDS = (*KEYS, "role")
AUDIENCE = "anywhere-backups"  # not that of AWS, so the tokens that applications get for their own roles do not count
_FOLDER = "/var/run/secrets/anywhere"
MOUNT = {"name": "identity", "mountPath": _FOLDER, "readOnly": True}
VOLUME: dict[str, Any] = {
    "name": "identity",
    "projected": {"sources": [{"serviceAccountToken": {"audience": AUDIENCE, "path": "token"}}]},
}


def variables(login: Mapping[str, str], region: str) -> dict[str, str]:
    """Return the login in the variables that AWS's clients read."""
    if role := login.get("role"):
        return {"AWS_ROLE_ARN": role, "AWS_WEB_IDENTITY_TOKEN_FILE": f"{_FOLDER}/token", "AWS_REGION": region}
    return {f"AWS_{name.upper()}": login[name] for name in KEYS}
