"""The preflight check that an image which is to be built has a registry."""

from __future__ import annotations

from collections.abc import Sequence

from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.findings import Finding
from anywhere.kubernetes.objects import text_at
from services.builds import selectors
from services.builds.operations import failures
from services.builds.rules import recipes
from services.core.operations.release.desired_release import DesiredRelease


def findings(cluster: Cluster, releases: Sequence[DesiredRelease]) -> list[Finding]:
    """Return an error if a release is built from source and no registry exists or is among the releases."""
    is_built = any(recipes.of_values(release.version.definition, release.merged) for release in releases)
    if not is_built or cluster.is_practice:
        return []
    has_registry = (
        any(text_at(release.version.definition, "binding", "type") == "registry" for release in releases)
        or selectors.settings_of(cluster.organization_id).registry
        or selectors.registry_services(cluster.organization_id).filter(cluster=cluster).exists()
    )
    failure = failures.no_registry(cluster.name)
    return [] if has_registry else [Finding("error", failure.code, failure.title, failure.detail)]
