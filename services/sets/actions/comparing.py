"""Compares a service's version, plan and values with its document."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from catalog.models import Version
from catalog.rules import corrections
from catalog.rules.schema import generated_secrets
from catalog.rules.stack import plan_of
from catalog.rules.values import MASK, find, insert_secrets, is_masked, overlay, put
from services.core.actions import service_choices
from services.core.models import Service, Stack
from services.core.rules.values import edits, found_secrets, logins
from services.core.selectors import effective_values
from services.sets import errors
from services.sets.actions import one_way
from services.sets.rules.documents import errors_at
from services.sets.rules.targets import ServiceSpec, SetTarget, change, path_in
from services.sets.selectors import installed
from services.sets.selectors.installed import Installed

Changes = list[dict[str, Any]]


def compare(target: SetTarget, row: Installed, version: Version) -> tuple[dict[str, Any], Changes, list[str]]:
    """Return the body of a change request for each service that differs, the changes, and notes on them."""
    services = installed.services_of(row)
    bodies, changes, notes = {}, [], []
    if isinstance(row, Stack):
        base = installed.stack_values(version, row.name, {name: one.version for name, one in services.items()})
        plans = {member["name"]: plan_of(member, target.plan) for member in version.definition["members"]}
        changes += [change("plan", row.plan, target.plan)] * (row.plan != target.plan)
    for member, service in services.items():
        spec = target.specs[member]
        chart, plan = (service.version, spec.plan or plans[member]) if member else (version, target.plan)
        values = overlay([base[member], spec.values]) if member else spec.values
        values = _with_portal_values(service, spec, chart, plan, values)
        body = {"version": chart, "plan": plan, "values": values, "secrets": spec.secrets}
        own_notes: list[str] = []
        if not _is_identical(service, spec, body):
            body, own_notes = one_way.with_kept(service, body)
            with errors_at(path_in(member, "values")):
                if found := _changes(service, spec, body):
                    bodies[member] = body
                    changes += in_document(member, found)
        if member in bodies or service.generation > service.applied_generation:
            own_notes += _disruptions(service, body)
        notes += [f"{service.name}: {note}" if member else note for note in own_notes]
    if isinstance(row, Service) and row.hook_seconds != target.hook_seconds:
        changes.append(change("hookSeconds", row.hook_seconds, target.hook_seconds))
    return bodies, changes, notes


def _disruptions(service: Service, body: Mapping[str, Any]) -> list[str]:
    after = effective_values.merged(body["version"], body["plan"], body["values"])
    return [one["text"] for one in effective_values.disruptions(service, body["version"], after)]


def _changes(service: Service, spec: ServiceSpec, body: Mapping[str, Any]) -> Changes:
    choice = service_choices.choice_after_change(service, body)
    check_masks(spec, choice.secrets)
    if changes := service_choices.changed_fields(service, choice):
        service_choices.check_guards(service, choice)
    return changes


def _is_identical(service: Service, spec: ServiceSpec, body: Mapping[str, Any]) -> bool:
    """Return whether the request is exactly the stored state, which then needs no validation."""
    if (body["version"].pk, body["plan"]) != (service.version_id, service.plan):
        return False
    stored = service.secrets or {}
    if not spec.secrets.items() <= stored.items():
        return False
    generated = dict(generated_secrets(service.version.schema))
    masks = {path: MASK for path in stored if path in spec.secrets or path not in generated}
    return json.dumps(insert_secrets(service.values, masks), sort_keys=True) == json.dumps(
        body["values"], sort_keys=True
    )


def check_masks(spec: ServiceSpec, secrets: Mapping[str, str]) -> None:
    """Raise InvalidDocument when the document keeps a secret that is not there."""
    for leaf in found_secrets.leaves(spec.values):
        if is_masked(leaf.value) and leaf.path not in secrets:
            raise errors.no_stored_secret(leaf.path)


def in_document(member: str, changes: Changes) -> Changes:
    """Return the changes of an edit with the paths that they have in a document."""
    return [
        change(path_in(member, f"values.{one['path']}" if one["path"] else one["what"]), one["before"], one["after"])
        for one in changes
    ]


def _with_portal_values(
    service: Service, spec: ServiceSpec, version: Version, plan: str, values: dict[str, Any]
) -> dict[str, Any]:
    """Return the values with those that no file has: a build's, logins, the publisher's defaults, a policy's choice.

    A policy's choice stays until the file changes the value beneath it or drops the policy. Only a promotion ends a
    standby, and no file undoes that.
    """
    if "build" in version.definition and "built" in service.values:
        values = {**values, "built": service.values["built"]}
    if "users" in version.definition:
        values = {**values, **logins.kept(service.values)}
    for path, default in corrections.leaves(version.definition.get("defaults") or {}):
        if edits.is_named(service.values, path) and not edits.is_named(values, path):
            values = overlay([put({}, path, default), values])
    follows = (version.definition.get("standby") or {}).get("enabled")
    if follows and (present := find(service.values, follows)) and find(values, follows) is None:
        values = put(values, follows, present)
    elif follows and not present and service.lineage and find(values, follows):
        values = edits.patched(values, put({}, follows, None))
    for override in installed.policy_values(service):
        own = find(effective_values.merged(version, plan, values), override.path)
        if own == override.own and override.kind in ("disk", *dict(spec.policies)):
            values = put(values, override.path, override.value)
    return values
