"""Schemathesis checks that a running portal accepts what its OpenAPI document allows and rejects the rest.

All operations take many minutes. A time limit would make the requests depend on the machine's speed.
"""

from __future__ import annotations

import subprocess
import sys

import pytest

from anywhere.launcher.paths import ROOT
from tests.support.portal import running_portal

SLUG = "checked"  # of the organization and the provider that schemathesis.toml names
# These would revoke the token that the run uses, or connect to clusters.
LEFT_OUT = ("account_change_password", "tokens_delete", "clusters_register", "clusters_replace_credential")
LEFT_OUT += ("admin_mail_set", "admin_mail_test")  # would send mail to made-up hosts
LEFT_OUT += ("organizations_delete", "admin_organizations_delete")  # would delete the organization of the run
LEFT_OUT += ("session_start_sso",)  # would call a made-up issuer


@pytest.mark.release("upgrades")
@pytest.mark.timeout(2400)
def test_a_running_portal_conforms_to_its_openapi_document():
    with running_portal() as portal, portal.client() as client:
        client.post("/api/v1/organizations/", json={"name": SLUG, "slug": SLUG}).raise_for_status()
        client.post("/api/v1/providers/", json={"organization": SLUG, "name": SLUG, "slug": SLUG}).raise_for_status()
        paths = client.get("/api/v1/openapi.json").json()["paths"]
        names = sorted({one["operationId"] for path in paths.values() for one in path.values()} - {*LEFT_OUT})
        command = [sys.executable, "-m", "schemathesis.cli", "run", f"{portal.address}/api/v1/openapi.json"]
        command += ["--header", f"Authorization: {client.headers['Authorization']}", "--request-timeout", "20"]
        command += ["--phases", "examples,coverage", "--seed", "1"]
        command += ["--header", "If-Match: *"]  # a made-up ETag is refused before the body is read
        command += [word for name in names for word in ("--include-operation-id", name)]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
        failures = done.stdout.partition("FAILURES")[2].partition("WARNINGS")[0]
        assert done.returncode == 0, failures[:20_000] or done.stdout[-6000:]
        assert "passed" in done.stdout
