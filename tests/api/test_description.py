"""Schemathesis checks that a running portal accepts what its OpenAPI document allows and rejects the rest."""

from __future__ import annotations

import subprocess
import sys

import httpx2 as httpx
import pytest

from anywhere.launcher.paths import ROOT
from tests.support.portal import EMAIL, PASSWORD, running_portal

pytestmark = pytest.mark.long

SECONDS = 90  # for all endpoints; any not reached by then are skipped in this run
# These would revoke the token that the run uses, or connect to clusters.
LEFT_OUT = ("account_change_password", "tokens_delete", "clusters_register", "clusters_replace_credential")


def test_a_running_portal_conforms_to_its_openapi_document():
    with running_portal() as portal:
        asked = {"email": EMAIL, "password": PASSWORD, "name": "schemathesis"}
        token = httpx.post(f"{portal.address}/api/v1/auth/tokens/", json=asked, timeout=30).json()["token"]
        command = [sys.executable, "-m", "schemathesis.cli", "run", f"{portal.address}/api/v1/openapi.json"]
        command += ["--header", f"Authorization: Bearer {token}", "--phases", "examples,coverage", "--seed", "1"]
        command += ["--max-time", str(SECONDS), "--request-timeout", "20"]
        command += ["--header", "If-Match: *"]  # a made-up ETag is refused before the body is read
        command += [part for name in LEFT_OUT for part in ("--exclude-operation-id", name)]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=SECONDS + 300, check=False)
        assert done.returncode == 0, done.stdout.partition("FAILURES")[2][:6000] or done.stdout[-6000:]
        assert "passed" in done.stdout
