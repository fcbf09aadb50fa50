"""The operations `refresh_repository` (read a repository's index) and `fetch` (download one version's chart)."""

from __future__ import annotations

from anywhere.kubernetes.health.sentences import plural
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.models import Package, Repository
from catalog.repositories import errors, fetching, refreshing


@handler("refresh_repository", steps=[("read", "Read the repository index")], deadline_seconds=900)
def refresh_repository(run: Run) -> None:
    """Refresh the repository; if it does not respond, its previous list is kept."""
    with run.step("read"):
        row = Repository.objects.filter(pk=str(run.operation.subject_id)).first()
        if row is None:
            raise errors.repository_removed()
        report = refreshing.refresh(row, accept_removals=bool(run.input.get("accept_removals")))
        found = f"{plural(report.packages, 'package')} in {plural(report.versions, 'version')}"
        run.detail("read", report.kept or found)
        run.result = report.as_json()


@handler("fetch", steps=[("fetch", "Download, check and read the chart")], deadline_seconds=300, is_read_only=True)
def fetch(run: Run) -> None:
    """Fetch a listed version; a version that was already fetched is reused."""
    with run.step("fetch"):
        package = Package.objects.select_related("provider__organization").get(pk=run.input["package"])
        version = fetching.fetch(package, run.input["version"])
        run.result = {"package": package.reference, "version": version.version, "digest": version.digest}
