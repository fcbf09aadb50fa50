"""What has gone up and cannot come down stays when a file has less: volumes, some replicas, and versions.

People and policies raise these without the file. Refusing the file for that would block every service of its set.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from catalog.models import Version
from catalog.rules import versions
from catalog.rules.guards import version_numbers
from catalog.rules.values import find, put
from services.core.actions.service_choices import Choice, guard_problems
from services.core.models import Service
from services.core.rules.values import conditions, sizes
from services.core.selectors import effective_values


def with_kept(service: Service, request: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Return the change request with what cannot come down, and a sentence about each such value."""
    version, plan, values = request["version"], request["plan"], request["values"]
    notes: list[str] = []

    def keep(path: str, present: Any, reason: str) -> None:
        nonlocal values
        notes.append(f"{path} stays at {present}. {reason}".strip())
        values = put(values, path, present)

    applied, ran = effective_values.applied_values(service), effective_values.last_running_values(service)
    wanted = effective_values.merged(version, plan, values)
    for path, present, reason in _larger_sizes(version, applied, ran, wanted):
        keep(path, present, reason)
    lowered = _lowered_versions(service, Choice(version, plan, values, {}), ran)
    if lowered and versions.key(version.version) < versions.key(service.version.version):
        notes.append(f"The package stays at version {service.version.version}. {lowered[0]['detail']}")
        version = service.version
        lowered = _lowered_versions(service, Choice(version, plan, values, {}), ran)
    for refusal in lowered:
        keep(refusal["path"], find(ran, refusal["path"]), "It cannot be downgraded.")
    return {**request, "version": version, "values": values}, notes


def _larger_sizes(
    version: Version, applied: Mapping[str, Any], ran: Mapping[str, Any], wanted: Mapping[str, Any]
) -> Iterator[tuple[str, Any, str]]:
    """Yield the path, present size and reason of each volume or component that the file would shrink."""
    for path, size in sizes.grown(version.definition, applied, wanted).items():
        yield path, size, "A volume cannot shrink."
    for rule in conditions.scaling(version.definition, ran):
        now, then = find(ran, rule["path"]), find(wanted, rule["path"])
        if rule.get("in") == "refused" and isinstance(now, int) and isinstance(then, int) and then < now:
            yield rule["path"], now, rule.get("reason", "It cannot scale in.")


def _lowered_versions(service: Service, choice: Choice, ran: Mapping[str, Any]) -> list[dict[str, str]]:
    """Return the refusals of values that are lower than those that ran. Fixed values stay refused."""
    wanted = effective_values.merged(choice.version, choice.plan, choice.values)
    return [
        refusal
        for refusal in guard_problems(service, choice)
        if refusal["code"] != "guard.no-change"
        and () < version_numbers(find(wanted, refusal["path"])) < version_numbers(find(ran, refusal["path"]))
    ]
