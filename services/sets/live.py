"""Describing the running release of a service for other tools."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from anywhere import __version__
from anywhere.clusters.connection import access_of
from anywhere.clusters.errors import ClusterNotReady
from anywhere.clusters.gateways import Gateways, open_cluster
from anywhere.helm.errors import InvalidChart
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Object
from anywhere.lib import optional_cache
from anywhere.lib.encryption import version_of
from catalog.charts.reading import NO_CLUSTER
from catalog.publishing import served_charts
from services.core import errors
from services.core.models import Revision, Service, ServiceState
from services.core.operations.release import desired_release
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.rendering import may_differ_each_time, offline_options
from services.sets.rules import export_description
from services.sets.rules.export_description import Ignored, LeftOut, ReleaseDescription

KEPT_SECONDS = 24 * 3600  # the cached result of a revision serves all tools


def describe(service: Service) -> ReleaseDescription:
    """Return the release as it was last passed to Helm; raise ServiceUninstalled when there is none."""
    rows = Revision.objects.filter(service=service).select_related("version__package__provider")
    revision = rows.order_by("-number").first()
    if service.state == ServiceState.UNINSTALLED:
        raise errors.service_uninstalled(service.name)
    if revision is None or not service.is_installed:
        raise errors.service_not_installed(service.name)
    secrets = {path: secret for path, secret in (revision.secrets or {}).items() if secret}
    wanted = _release(service, revision, secrets)
    paths = export_description.paths_to_omit(wanted.values, secrets)
    key = f"exports.{__version__}.{revision.pk}.{version_of(revision.secrets_blob)}"
    found = optional_cache.get(key)
    if found is None:
        found = _find_secrets(service, wanted, {path: secrets.get(path) for path in paths})
        optional_cache.put(key, found, KEPT_SECONDS)
    left_out, ignored = found
    return ReleaseDescription(
        name=service.name,
        namespace=service.namespace,
        version=revision.version.version,
        source=served_charts.source_of(revision.version),
        values=export_description.without(wanted.values, paths),
        left_out=left_out,
        ignored=ignored,
    )


def _find_secrets(
    service: Service, wanted: DesiredRelease, secrets: Mapping[str, str | None]
) -> tuple[list[LeftOut], list[Ignored] | None]:
    """Return which Secret holds each secret value, and the fields that differ without secrets; names and paths only.

    Helm renders without secrets. It also renders with them if the cluster does not answer, or if more than Secrets
    differ: a field that differs for another reason must not be ignored.
    """
    request = wanted.request()
    if not secrets and not may_differ_each_time(request.chart):
        return [], []
    applied, exported = _applied(service), replace(wanted, values=export_description.without(wanted.values, secrets))
    with open_cluster(NO_CLUSTER) as gateways:
        whole = applied or _render(gateways, service, wanted) or []
        bare = _render(gateways, service, exported)  # random values differ too
        ignored = None if bare is None else export_description.differences(whole, bare)
        if applied and bare and ignored and any(one.kind != "Secret" for one in ignored):
            derived = export_description.differences(_render(gateways, service, wanted) or whole, bare)
            ignored = [one for one in ignored if one.kind == "Secret"] + [o for o in derived if o.kind != "Secret"]
    left_out = [LeftOut(path, *export_description.secret_with(whole, secret)) for path, secret in secrets.items()]
    return left_out, ignored


def _applied(service: Service) -> list[Object]:
    """Return the objects in the release's stored manifest; [] when the cluster cannot be queried."""
    if service.cluster.reachable is False:
        return []
    try:
        with open_cluster(access_of(service.cluster)) as gateways:
            return gateways.helm.manifest(service.name, service.namespace)
    except GatewayError, ClusterNotReady:
        return []


def _release(service: Service, revision: Revision, secrets: dict[str, str]) -> DesiredRelease:
    return desired_release.build(
        name=service.name,
        namespace=service.namespace,
        version=revision.version,
        plan=revision.plan,
        values=revision.values,
        secrets=secrets,
        facts=revision.cluster_facts,
    )


def _render(gateways: Gateways, service: Service, wanted: DesiredRelease) -> list[Object] | None:
    """Return the objects, or None when the chart does not render with these values."""
    try:
        return gateways.helm.template(wanted.request(), **offline_options(service.cluster))
    except InvalidChart:
        return None
