"""Checks that a version must pass to be listed, in addition to those for storing its archive."""

from __future__ import annotations

from pathlib import Path

from catalog.charts import reading
from catalog.charts.reading import Chart
from catalog.errors import InvalidPackage
from catalog.rules.kube_versions import is_allowed

OLDER_KUBERNETES = ("v1.32.0", "v1.34.0")


def problems_on_older_kubernetes(chart: Chart, path: Path) -> list[str]:
    """Return the errors from rendering the chart for the older Kubernetes versions that it claims to support."""
    wanted = str(chart.metadata.get("kubeVersion") or "*")
    found: list[str] = []
    example = reading.working_example(chart, path)
    if example is None:
        return found
    for version in OLDER_KUBERNETES:
        if not is_allowed(version, wanted):
            continue
        try:
            reading.render(path, example, version)
        except InvalidPackage as refusal:
            if not reading.needs_cluster(path, refusal):
                found.append(f"Kubernetes {version.removeprefix('v')}: {refusal.detail}")
    return found
