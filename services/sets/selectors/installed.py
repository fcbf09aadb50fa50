"""The services and stacks that documents describe."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from typing import Any

from django.db.models import Prefetch, QuerySet

from anywhere.accounts.models import Organization
from catalog.models import Version
from catalog.rules import stack as stack_rules
from catalog.rules.upkeep import declared as declared_upkeep
from services.core.models import Service, ServiceState, Stack
from services.core.rules.network.connection import binding_secret
from services.core.rules.stacks import member_name
from services.core.selectors import stack_details
from services.core.selectors.name_suggestions import namespace_for
from services.policies import selectors as policies
from services.policies.api.serializers import read_spec
from services.policies.kinds import upkeep
from services.policies.models import Override, Policy
from services.sets.rules.places import place
from services.sets.rules.targets import ALONE, SetTarget

Installed = Service | Stack
MODELS: dict[str, Any] = {"service": Service, "stack": Stack}


def _present(kind: str, organization: Organization) -> QuerySet[Any]:
    rows: QuerySet[Any] = MODELS[kind].objects.filter(organization=organization, state=ServiceState.PRESENT)
    return rows


def target_of(row: Installed) -> SetTarget:
    """Return the target that stands for a row without a document."""
    kind = "stack" if isinstance(row, Stack) else "service"
    return SetTarget(kind, row.name, row.namespace, row.cluster.name, str(row.cluster_id))


def by_key(organization: Organization, names: Collection[str]) -> dict[str, Installed]:
    """Return the services and stacks with these names; they share the rows of their clusters and versions."""
    related = ("cluster", "operation", Prefetch("version", Version.objects.select_related("package__provider")))
    services = _present("service", organization).prefetch_related(*related, "policies", "overrides")
    stacks = _present("stack", organization).prefetch_related(*related)
    return {target_of(row).key: row for rows in (services, stacks) for row in rows.filter(name__in=names)}


def find(organization: Organization, target: SetTarget) -> Installed | None:
    """Return the target's row as it is now."""
    place = {"cluster": target.cluster_id, "namespace": target.namespace, "name": target.name}
    return _present(target.kind, organization).filter(**place).first()


def of_set(organization: Organization, name: str, apart_from: Collection[Installed]) -> list[Installed]:
    """Return what belongs to a set."""
    return [
        row
        for kind in MODELS
        for row in _present(kind, organization)
        .filter(managed_by__name=name)
        .exclude(pk__in=[known.pk for known in apart_from])
        .order_by("name", "pk")
    ]


def places_of(row: Installed) -> list[str]:
    """Return the places with which a row of a set was last applied; its own, where none are recorded."""
    if recorded := (row.managed_by or {}).get("places"):
        return list(recorded)
    is_default = row.namespace == namespace_for(row.cluster, row.name, row.package)
    former = (row.managed_by or {}).get("moved_from", ())
    return [
        place(cluster, space) for cluster in (row.cluster_id, *former) for space in (row.namespace, *[""] * is_default)
    ]


def services_of(row: Installed) -> dict[str, Service]:
    """Return a stack's services by member, or the service itself."""
    if isinstance(row, Service):
        return {ALONE: row}
    return {one.member: one for one in stack_details.members(row) if one.state != ServiceState.UNINSTALLED}


def stack_values(stack: Version, name: str, versions: Mapping[str, Version]) -> dict[str, dict[str, Any]]:
    """Return the values that a stack itself gives to these members."""
    secrets = {key: binding_secret(one.definition, member_name(name, key)) or "" for key, one in versions.items()}
    values = {}
    for member in stack.definition["members"]:
        bindings = [binding for binding in member.get("bindings") or [] if binding["member"] in versions]
        values[member["name"]] = stack_rules.with_bindings(member.get("values") or {}, {"bindings": bindings}, secrets)
    return values


def own_policies(service: Service) -> list[Policy]:
    """Return the policies that a document lists: `idle` follows from the values, and upkeep leaves with its version."""
    rows = [row for row in service.policies.all() if not row.is_leaving and row.kind != "idle"]
    rows = [row for row in rows if row.kind != "upkeep" or row.key in declared_upkeep(service.version.definition)]
    return sorted(rows, key=lambda row: (row.kind, row.key))


def default_spec(policy: Policy) -> dict[str, Any] | None:
    """Return the spec that a policy has when a document does not list it; None if it is removed then."""
    if policy.kind == "upkeep":
        return upkeep.default_spec(policy.key)
    return _default_healing() if policy.kind == "healing" else None


@cache
def _default_healing() -> dict[str, Any]:
    return read_spec("healing", {})


def policy_values(service: Service) -> list[Override]:
    """Return the values that policies have put over a person's."""
    return policies.overrides(service) if service.overrides.all() else []
