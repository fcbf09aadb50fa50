"""The portal's image, and what its tests on Kubernetes share."""

from __future__ import annotations

import json
import os
import secrets
import subprocess
from pathlib import Path
from typing import Any

import httpx2 as httpx
import pytest

from tests.support.waiting import wait_for

ROOT = Path(__file__).parents[3]
REGISTRY = os.environ.get("ANYWHERE_TEST_REGISTRY", "localhost:5000")  # where the cluster's nodes pull from


def run(*command: str | Path, seconds: float = 600, **options: Any) -> str:
    """Run a command and return its standard output."""
    answer = subprocess.run(
        [str(part) for part in command], capture_output=True, text=True, timeout=seconds, check=False, **options
    )
    assert answer.returncode == 0, f"{command[0]} {command[1]}: {answer.stderr[-3000:]}"
    return answer.stdout


@pytest.fixture(scope="session")
def image() -> str:
    """Return the tag of the portal's image, built and pushed to where the cluster's nodes pull from."""
    if os.environ.get("ANYWHERE_TEST_IMAGE_TAG"):  # an image that an earlier run built and pushed
        return os.environ["ANYWHERE_TEST_IMAGE_TAG"]
    tag = f"test-{secrets.token_hex(4)}"
    environment = {**os.environ, "PUSH": f"docker://{REGISTRY}/anywhere/anywhere:{tag}"}
    run(ROOT / "scripts" / "build-image", f"localhost/anywhere:{tag}", seconds=1200, env=environment)
    return tag


def finished(client: httpx.Client, operation: dict[str, Any], seconds: float = 180) -> dict[str, Any]:
    """Wait for an operation to succeed and return it."""

    def final() -> dict[str, Any] | None:
        answer = client.get(f"/api/v1/operations/{operation['id']}/")
        now = answer.json() if answer.status_code == 200 else {"state": "unknown"}
        return now if now["state"] in ("succeeded", "failed", "cancelled", "superseded") else None

    done: dict[str, Any] = wait_for(final, seconds=seconds)
    assert done["state"] == "succeeded", json.dumps(done["error"], indent=2)
    return done
