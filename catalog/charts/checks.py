"""Checks that a version must pass to be listed, in addition to those for storing its archive."""

from __future__ import annotations

from pathlib import Path

from anywhere.kubernetes.objects import mappings_at, number_at
from catalog.charts import reading
from catalog.charts.reading import Chart
from catalog.errors import InvalidPackage
from catalog.rules.kube_versions import is_allowed

OLDER_KUBERNETES = ("v1.32.0", "v1.34.0")


def problems_with_endpoints(chart: Chart, path: Path) -> list[str]:
    """Return a warning if none of the endpoints in package.yaml has the port of a Service. Values may add others."""
    declared = {endpoint["port"] for endpoint in chart.definition.get("endpoints") or ()}
    if not declared or chart.definition.get("derived"):
        return []
    try:
        objects = reading.render(path, chart.examples[0], chart.kubernetes)
    except InvalidPackage:  # it needs a cluster, or the values of a plan
        return []
    services = [one for one in objects if one.get("kind") == "Service"]
    served = {number_at(port, "port") for one in services for port in mappings_at(one, "spec", "ports")}
    if not served or declared & served:
        return []
    named, offered = (", ".join(map(str, sorted(ports))) for ports in (declared, served))
    return [
        f"package.yaml: clients cannot connect, because endpoints has the port {named}, and the Services {offered}."
    ]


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
