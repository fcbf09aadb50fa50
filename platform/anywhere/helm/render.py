"""Render a chart with `helm template`, and validate Helm's inputs: names, cached charts, values."""

from __future__ import annotations

import json
import re
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import lru_cache
from pathlib import Path

from django.conf import settings

from anywhere.helm import process, storage
from anywhere.helm.command import HelmCommand, run_coroutine
from anywhere.helm.errors import ChartTooHeavy, InvalidChart, InvalidName, PortalBusy
from anywhere.helm.gateway import Explanation, ReleaseRequest
from anywhere.helm.install_order import install_order
from anywhere.kubernetes.errors import Forbidden, GatewayError, Stopped, TlsFailed, Unauthorized, Unreachable
from anywhere.kubernetes.gateway import Object
from anywhere.lib.chart_archive import files_of

CLUSTER_ERRORS = (Forbidden, TlsFailed, Unauthorized, Unreachable)  # rendering errors that the chart did not cause
_RELEASE = re.compile(r"[a-z0-9]([-a-z0-9]{0,51}[a-z0-9])?\Z")
_NAMESPACE = re.compile(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\Z")
_VERSION = re.compile(r"v?[0-9]+\.[0-9][0-9A-Za-z.+_-]{0,80}\Z")  # such as v1.33.5-gke.1080.2.3
_API = re.compile(r"[A-Za-z0-9.-]+(/[A-Za-z0-9.-]+){0,2}\Z")


def check_names(name: str, namespace: str) -> None:
    """Raise InvalidName unless the release name and the namespace are valid."""
    if not _RELEASE.match(name):
        raise InvalidName("A release name must have 1 to 53 lowercase letters, digits and dashes.")
    if not _NAMESPACE.match(namespace):
        raise InvalidName("A namespace name must have 1 to 63 lowercase letters, digits and dashes.")


def check_chart(path: Path) -> Path:
    """Return the real path of a packaged chart inside the cache; InvalidName for anything else."""
    cache = Path(settings.CHART_CACHE).resolve()
    real = Path(path).resolve()
    if not real.is_relative_to(cache) or real.suffix != ".tgz" or not real.is_file():
        raise InvalidName("The chart is not a package in the portal's cache.", code="chart.not_in_cache")
    return real


def uses_lookup(request: ReleaseRequest) -> bool:
    """Return whether rendering may depend on cluster state: the chart or a value contains the word `lookup`."""
    return "lookup" in json.dumps(dict(request.values)) or _has_lookup(check_chart(request.chart))


@lru_cache(1024)
def _has_lookup(chart: Path) -> bool:
    """Return whether a chart file contains `lookup`; packaged subcharts are not opened and are assumed to."""
    return any(path.endswith(".tgz") or b"lookup" in data for path, data in files_of(chart))


@lru_cache(1024)
def has_definitions(chart: Path) -> bool:
    """Return whether a chart may have CRDs in `crds/`, which Helm applies before it renders."""
    return any("/crds/" in f"/{path}" or path.endswith(".tgz") for path, _ in files_of(chart))


@lru_cache(1024)
def has_subcharts(chart: Path) -> bool:
    """Return whether a chart has anything in `charts/`."""
    return any(path.startswith("charts/") for path, _ in files_of(chart))


def render(
    request: ReleaseRequest,
    command: HelmCommand,
    kube_version: str | None,
    api_versions: Sequence[str],
    *,
    include_crds: bool,
    is_upgrade: bool,
    server: bool = False,
) -> list[Object]:
    """Return the objects `helm template` makes; InvalidChart for every failure of the chart."""
    argv = _arguments(request, command, kube_version)
    argv.append("--include-crds" if include_crds else "--skip-crds")
    if is_upgrade:
        argv.append("--is-upgrade")
    for one in api_versions:
        if _API.match(one):
            argv += ["--api-versions", one]
    values = json.dumps(dict(request.values)).encode()
    with _faults_of_charts(server):
        if server:
            return _render_with_server(command, argv, values)
        return storage.documents(_run(command, argv, values))


def explain(request: ReleaseRequest, command: HelmCommand, kube_version: str | None) -> Explanation:
    """Return a chart's usage information from `helm template`, which prints no notes."""
    argv = _arguments(request, command, kube_version)
    with _faults_of_charts():
        rendered = _run(command, [*argv, "--skip-crds"], json.dumps(dict(request.values)).encode())
        return storage.explanation_of({"manifest": storage.text_of(rendered)})


def _arguments(request: ReleaseRequest, command: HelmCommand, kube_version: str | None) -> list[str]:
    check_names(request.release, request.namespace)
    chart = check_chart(request.chart)
    command.limits = process.RENDER_LIMITS
    argv = ["template", request.release, str(chart), "--namespace", request.namespace, "--values", "-"]
    return [*argv, "--kube-version", kube_version] if kube_version and _VERSION.match(kube_version) else argv


@contextmanager
def _faults_of_charts(server: bool = False) -> Iterator[None]:
    """Turn every failure of a rendering that the chart has caused into InvalidChart or ChartTooHeavy."""
    try:
        yield
    except GatewayError as error:
        if isinstance(error, Stopped | InvalidChart) or server and isinstance(error, CLUSTER_ERRORS):
            raise
        if error.code == "cluster.timed_out":  # a chart that keeps Helm working reaches the CPU limit first
            slow = "The portal's machine is busy" + (", or the cluster answers slowly" if server else "")
            raise PortalBusy(f"Helm did not render the chart in time. {slow}.") from error
        if error.code in ("helm.killed", "helm.over_limit", "cluster.too_large"):
            detail = "Rendering this chart exceeds the time or memory limit."
            raise ChartTooHeavy(detail) from error
        raise InvalidChart(error.detail, code=error.code if error.code.startswith("chart.") else None) from error


def _render_with_server(command: HelmCommand, argv: Sequence[str], values: bytes) -> list[Object]:
    """Render with access to the cluster and return the objects in install order.

    Without an output directory Helm would also read each object from the cluster, one at a time. Instead, concurrent
    dry runs check whether the objects can be applied.
    """
    with tempfile.TemporaryDirectory(dir=command.cwd) as folder:
        _run(command, [*argv, "--dry-run=server", "--output-dir", folder], values)
        files = sorted(path for path in Path(folder).rglob("*") if path.is_file())
        found = [obj for path in files for obj in storage.documents(path.read_bytes())]
    return sorted(found, key=install_order)


def _run(command: HelmCommand, argv: list[str], values: bytes) -> bytes:
    """Return Helm's output; retry once if Helm was killed while within its limits, which the chart did not cause."""
    try:
        return bytes(run_coroutine(command.run(argv, values)))
    except GatewayError as error:
        if error.code != "helm.killed":
            raise
    return bytes(run_coroutine(command.run(argv, values)))
