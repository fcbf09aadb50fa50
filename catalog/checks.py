"""What a version has to pass before it can be listed, beyond what its archive has to pass to be stored."""

from __future__ import annotations

from pathlib import Path

from catalog import reading
from catalog.errors import InvalidPackage
from catalog.reading import Chart
from catalog.rules.kube_versions import is_allowed

OLDER_KUBERNETES = ("v1.32.0", "v1.34.0")


def problems_on_older_kubernetes(chart: Chart, path: Path) -> list[str]:
    """Return why the chart does not render for the versions of Kubernetes that it says it runs on."""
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
