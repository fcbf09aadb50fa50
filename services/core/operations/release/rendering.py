"""Renders a release for its cluster: with the cluster's version, its API kinds and the results of `lookup`."""

from __future__ import annotations

import gzip
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache
from pathlib import Path
from typing import Any

from anywhere.clusters.gateways import Gateways
from anywhere.clusters.models import Cluster
from anywhere.clusters.rules.grants import Permission
from anywhere.helm.errors import InvalidChart
from anywhere.helm.gateway import ReleaseRequest
from anywhere.helm.render import uses_lookup
from anywhere.kubernetes.errors import Forbidden
from anywhere.kubernetes.gateway import KubernetesGateway, Object, Ref
from anywhere.kubernetes.kinds import pod_count
from catalog.references import PORTAL
from catalog.rules.values import find, put
from services.core.operations import failures
from services.core.operations.release import binding_copies
from services.core.operations.release.desired_release import DesiredRelease
from services.core.operations.release.live_objects import find_workload
from services.core.rules.apply import changes
from services.core.rules.apply.upgrades import with_values
from services.core.rules.checks import admission
from services.core.rules.procedures.rounds import workload_of
from services.core.rules.values import conditions

_NONDETERMINISTIC = re.compile(  # matches in a template, or a subchart that is packed as its own archive
    rb"\{\{[^}]*\b(rand[A-Z]\w+|gen(PrivateKey|CA|SelfSigned|Signed)\w*|uuidv4|now|htpasswd|bcrypt|shuffle|encryptAES)\b"
    rb"|\.tgz\x00"
)
OLDEST_KUBERNETES = "v1.29.0"


def offline_options(cluster: Cluster) -> dict[str, Any]:
    """Return the arguments that make a chart render for the cluster without asking it."""
    version = (cluster.inventory or {}).get("version")
    return {"kube_version": version or OLDEST_KUBERNETES}


def template(
    cluster: Cluster, gateways: Gateways, request: ReleaseRequest, *, upgrade: bool = False, crds: bool = False
) -> list[Object]:
    """Return the objects of a request; `lookup` reads the cluster only if the chart does not render without it."""
    try:
        return _offline(cluster, gateways, request, upgrade=upgrade, crds=crds)
    except InvalidChart:
        if not uses_lookup(request):
            raise
    return _online(gateways, request, upgrade=upgrade, crds=crds)


def _offline(
    cluster: Cluster, gateways: Gateways, request: ReleaseRequest, *, upgrade: bool, crds: bool
) -> list[Object]:
    version, kinds = offline_options(cluster)["kube_version"], gateways.kubernetes.api_versions()
    return gateways.helm.template(request, version, kinds, include_crds=crds, is_upgrade=upgrade)


def _online(gateways: Gateways, request: ReleaseRequest, *, upgrade: bool, crds: bool) -> list[Object]:
    try:
        return gateways.helm.template(request, include_crds=crds, is_upgrade=upgrade, server=True)
    except Forbidden as error:
        raise failures.lookup_forbidden(error.detail) from error


@lru_cache(maxsize=256)
def may_differ_each_time(chart: Path) -> bool:
    """Return whether templates of a chart generate random or time-based values."""
    return bool(_NONDETERMINISTIC.search(gzip.decompress(chart.read_bytes())))


@dataclass(frozen=True)
class RenderedRelease:
    """The objects of a release, and the chart's error if it refuses the current state of the cluster."""

    objects: list[Object]
    refusal: InvalidChart | None = None
    denied: tuple[Permission, ...] = ()  # permissions that a `lookup` lacks


def render(
    cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, *, upgrade: bool = False, is_new: bool = False
) -> RenderedRelease:
    """Return the objects of a release as rendered for its cluster; raise InvalidChart when it cannot be rendered.

    With `is_new` the namespace does not exist yet, so `lookup` would find nothing of the release; the cluster is only
    queried if the chart does not render without it. An install also has the definitions in `crds/`.

    A chart may refuse what `lookup` finds. Then the objects are rendered offline, so that all else can be checked too.
    A refusal is ignored if volumes are not yet expanded or a binding from another namespace is not yet copied: the
    portal does both before it applies. Where pods are added one at a time, the chart is asked about the first of them.
    """
    request = _with_scaling_confirmed(wanted).request()
    if is_new:
        with suppress(InvalidChart):
            return RenderedRelease(_offline(cluster, gateways, request, upgrade=upgrade, crds=not upgrade))
    try:
        return RenderedRelease(_online(gateways, request, upgrade=upgrade, crds=not upgrade))
    except failures.LookupForbidden:
        raise
    except InvalidChart as refusal:
        try:
            objects = _offline(cluster, gateways, request, upgrade=upgrade, crds=not upgrade)
        except InvalidChart:
            raise refusal from None  # without the cluster it may fail earlier, at a `lookup` that succeeds there
        is_met = upgrade and _expands_volumes(gateways.kubernetes, objects, wanted.namespace)
        is_met = is_met or binding_copies.explains_refusal(cluster, gateways, wanted, refusal.detail)
        if is_met:
            return RenderedRelease(objects)
        if not upgrade or not (sizes := _sizes_of_first_round(gateways.kubernetes, wanted)):
            return RenderedRelease(objects, refusal)
    try:
        _online(gateways, replace(request, values=with_values(request.values, sizes)), upgrade=True, crds=False)
    except failures.LookupForbidden:
        raise
    except InvalidChart as refusal:
        return RenderedRelease(objects, refusal)
    return RenderedRelease(objects)


def render_with_permissions(
    cluster: Cluster, gateways: Gateways, wanted: DesiredRelease, *, upgrade: bool, is_new: bool
) -> RenderedRelease:
    """Like `render`, but for a forbidden `lookup` return the missing permission and the objects rendered offline.

    Lookups are tried for a new namespace, too, since the install will make them. Those of the portal's own charts need
    no further permissions.
    """
    request = _with_scaling_confirmed(wanted).request()
    try:
        if is_new and uses_lookup(request) and wanted.version.package.provider.slug != PORTAL:
            try:
                return RenderedRelease(_online(gateways, request, upgrade=upgrade, crds=not upgrade))
            except InvalidChart as refusal:
                if isinstance(refusal, failures.LookupForbidden):
                    raise
        return render(cluster, gateways, wanted, upgrade=upgrade, is_new=is_new)
    except failures.LookupForbidden as forbidden:
        permission = admission.denied_permission(forbidden.detail)
        if permission is None:
            raise
    with suppress(InvalidChart):
        return RenderedRelease(
            _offline(cluster, gateways, request, upgrade=upgrade, crds=not upgrade), denied=(permission,)
        )
    return RenderedRelease([], denied=(permission,))


def _with_scaling_confirmed(wanted: DesiredRelease) -> DesiredRelease:
    """Return the release with the confirmations that charts require to scale in: the portal moves the data first."""
    values: Mapping[str, Any] = wanted.values
    for entry in conditions.scaling(wanted.version.definition, wanted.merged):
        if entry.get("confirm"):
            values = put(values, entry["confirm"], True)
    return replace(wanted, values=dict(values))


def _sizes_of_first_round(kubernetes: KubernetesGateway, wanted: DesiredRelease) -> dict[str, int]:
    """Return the next replica count, by its path, of each workload that grows in several rounds."""
    definition, sizes = wanted.version.definition, {}
    for entry in conditions.scaling(definition, wanted.merged):
        goal = find(wanted.merged, entry["path"])
        if entry.get("oneAtATime") and entry.get("out") == "guided" and isinstance(goal, int):
            name = workload_of(entry, definition, wanted.release)
            with suppress(Forbidden):
                if (live := find_workload(kubernetes, name, wanted.namespace)) and pod_count(live) + 1 < goal:
                    sizes[entry["path"]] = pod_count(live) + 1
    return sizes


def _expands_volumes(kubernetes: KubernetesGateway, objects: Sequence[Object], namespace: str) -> bool:
    live = {}
    for obj in objects:
        if obj.get("kind") == "StatefulSet":
            try:
                found = kubernetes.find(Ref.of(obj, namespace))
            except Forbidden:
                return False
            if found is not None:
                live[changes.key_of(obj, namespace)] = found
    growing, _ = changes.growths(live, objects, namespace)
    return any(one.sizes for one in growing)
