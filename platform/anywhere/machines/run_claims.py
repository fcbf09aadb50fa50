"""Normalize the OIDC token claims of GitHub Actions and GitLab CI runs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class CiRun:
    """A run of a CI job, as its signed token describes it."""

    repository_id: str
    repository: str
    workflow: str  # the file in that repository; empty if it is in another repository
    environment: str
    commit: str
    event: str  # that started it, on GitHub
    ref: str  # that the workflow file was read from, such as refs/heads/main

    def __str__(self) -> str:
        environment = f", environment {self.environment}" if self.environment else ""
        return f"repository {self.repository} (id {self.repository_id}), workflow {self.workflow or '?'}{environment}"


def of_claims(claims: Mapping[str, Any]) -> CiRun:
    """Return the run of a token's claims.

    GitHub names the file as OWNER/NAME/PATH@REF in `workflow_ref`, GitLab as HOST/GROUP/NAME//PATH@REF in
    `ci_config_ref_uri`. A file of another repository does not count: others may change it.
    """

    def text(name: str) -> str:
        return str(claims.get(name) or "")

    repository = text("repository") or text("project_path")
    place, _, ref = (text("workflow_ref") or text("ci_config_ref_uri")).partition("@")
    if text("workflow_ref"):
        is_own, workflow = place.startswith(f"{repository}/"), place.removeprefix(f"{repository}/")
    else:
        folder, _, workflow = place.partition("//")
        is_own = folder.endswith(f"/{repository}")
    return CiRun(
        repository_id=text("repository_id") or text("project_id"),
        repository=repository,
        workflow=workflow if repository and is_own else "",
        environment=text("environment"),
        commit=text("sha"),
        ref=ref,
        event=text("event_name"),
    )
