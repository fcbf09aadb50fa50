"""Makes the labels, deletion protection and policies of a service match its document."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from copy import copy
from typing import Any

from anywhere.accounts.models import User
from catalog.rules.values import find, put
from services.core.actions.label_requests import label_service
from services.core.actions.undo_requests import set_deletion_protection
from services.core.models import Service
from services.core.rules.values.edits import patched
from services.policies import registry
from services.policies.actions import policies
from services.policies.models import Policy
from services.sets.rules.documents import errors_at
from services.sets.rules.targets import ServiceSpec, SetTarget, change, path_in
from services.sets.selectors import installed
from services.sets.selectors.installed import Installed


def save_settings(user: User, target: SetTarget, row: Installed, *, is_running: bool = True) -> list[dict[str, Any]]:
    """Save the settings that differ, and return the changes. Disk growth needs the volumes of a running service."""
    changes = []
    for member, service in installed.services_of(row).items():
        spec = target.specs[member]
        if service.labels != spec.labels:
            changes.append(change(path_in(member, "labels"), service.labels or None, spec.labels or None))
            label_service(service, user, {**dict.fromkeys(service.labels), **spec.labels})
        if service.deletion_protection != (enabled := spec.deletion_protection):
            changes.append(change(path_in(member, "deletionProtection"), not enabled, enabled))
            set_deletion_protection(service, user, enabled=enabled)
        with errors_at(path := path_in(member, "policies")):
            changes += [change(path, *pair) for pair in _save_policies(user, service, spec, is_running)]
    return changes


def _save_policies(user: User, service: Service, spec: ServiceSpec, is_running: bool) -> Iterator[tuple[Any, Any]]:
    """Add, change and remove policies, and yield what each did before and does now."""
    kinds, rows, declared = registry.kinds(), installed.own_policies(service), list(spec.policies)
    if "updates" in dict(declared) and hasattr(service, "update_choice"):  # the other form of the same setting
        service.update_choice.delete()
    like = _as_described(service, spec) if spec.policies else service
    pairs = [(kind, fields, _take(rows, kind, fields)) for kind, fields in declared]
    for unlisted in rows:
        if default := installed.default_spec(unlisted):
            pairs.append((unlisted.kind, default, unlisted))
        else:
            policies.remove(unlisted, user)
            yield kinds[unlisted.kind].describe(service, unlisted.spec), None
    for number, (kind, fields, row) in enumerate(pairs):
        with errors_at(str(number), instead_of="spec."):
            if row is None:
                saved = (
                    policies.add(service, user, kind, fields, like=like).spec if is_running or kind != "disk" else None
                )
                yield None, kinds[kind].describe(service, saved or {**fields, "path": fields["path"] or "the volume"})
            elif _completed(fields, row) != row.spec and kinds[kind].check(like, fields) != row.spec:
                after = policies.change(row, user, fields, like=like).spec
                yield kinds[kind].describe(service, row.spec), kinds[kind].describe(service, after)


def _as_described(service: Service, spec: ServiceSpec) -> Service:
    """Return the service with the file's sizes. A policy that fits those is valid, also where they are outgrown."""
    definition, described = service.version.definition, copy(service)
    for entry in (*(definition.get("volumes") or ()), *(definition.get("scaling") or ())):
        described.values = patched(described.values, put({}, entry["path"], find(spec.values, entry["path"])))
    return described


def _take(rows: list[Policy], kind: str, fields: Mapping[str, Any]) -> Policy | None:
    """Remove the policy that these fields describe from the list, and return it."""
    for row in rows:
        if row.kind == kind and registry.kinds()[kind].key(_completed(fields, row)).split() == row.key.split():
            rows.remove(row)
            return row
    return None


def _completed(fields: Mapping[str, Any], row: Policy) -> dict[str, Any]:
    """Return the fields with the component or volume that the policy chose where they name none."""
    return {key: row.spec.get(key, "") if value == "" else value for key, value in fields.items()}
