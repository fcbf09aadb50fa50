"""The operation `publish`: an uploaded archive becomes a version."""

from __future__ import annotations

from anywhere.lib import chart_findings as findings
from anywhere.operations.registry import handler
from anywhere.operations.run import Run
from catalog.charts import cache, checks, reading
from catalog.models import Provider, VersionState
from catalog.publishing import actions, corrections, releases


@handler("publish", steps=[("publish", "Check, render and publish the chart")], deadline_seconds=300)
def publish(run: Run) -> None:
    """Publish the uploaded archive; safe to repeat, since the same archive yields the same version."""
    with run.step("publish"):
        provider = Provider.objects.select_related("organization").get(pk=run.input["provider"])
        data = cache.fetch(run.input["digest"]).read_bytes()
        actor = run.operation.requested_by
        version = actions.publish_archive(
            provider,
            data,
            actor=actor,
            is_held=bool(run.input.get("hold")),
            new_corrections=run.input.get("corrections"),
        )
        if notes := run.input.get("release_notes"):
            releases.describe_version(version, actor, {"release_notes": notes})
        if channel := run.input.get("channel"):
            releases.move_channel(version.package, actor, channel, version)
        chart = reading.read(data)
        warnings = chart.findings + checks.problems_with_endpoints(chart, cache.fetch(version.digest))
        if version.state == VersionState.DRAFT:
            warnings = warnings + checks.problems_on_older_kubernetes(chart, cache.fetch(version.digest))
        warnings = warnings + corrections.warnings(version)
        for warning in warnings:
            run.log(warning, level="warning", step="publish")
        run.detail("publish", " ".join(warnings[:3]))
        run.result = {
            "package": version.package.name,
            "version": version.version,
            "digest": version.digest,
            "state": version.state,
            "channel": channel or "",
            "warnings": warnings,
            "findings": [findings.located("warning", warning, version.package.name) for warning in warnings],
        }
