"""What a service inherits from the one that it is made from, and the rule that keeps two primaries apart.

A *successor*, made by a move or a promotion, takes the identity of the original: its settings, policies and set. A
*copy* gets none of that. Each table says what becomes of its rows: see `anywhere.lib.inheritance`.
"""

from __future__ import annotations

from functools import cache
from typing import Any
from uuid import uuid4

from django.apps import apps
from django.db import models, transaction
from django.utils.module_loading import import_string

from anywhere.lib.inheritance import TAKEOVERS, Inheritance, Occasion
from anywhere.lib.locks import lock_until_commit
from anywhere.operations.models import Operation
from services.core import errors
from services.core.models import Service, Stack, StackState
from services.core.selectors import lineages


@cache
def tables() -> list[type[models.Model]]:
    """Return the tables that point at a service, by a foreign key or by its id."""
    return [
        model
        for model in apps.get_models()
        if any(one.related_model is Service or one.attname in ("service", "service_id") for one in model._meta.fields)
    ]


@transaction.atomic
def inherit(original: Service, heir: Service, occasion: Occasion) -> None:
    """Copy to the heir what it inherits on this occasion; idempotent."""
    if occasion in TAKEOVERS:
        Service.objects.select_for_update().filter(pk=heir.pk).exists()
        heir.refresh_from_db()
        _take_identity(original, heir, occasion)
    _join_family(original, heir, occasion)
    for model in tables():
        declared: Inheritance = model.INHERITANCE  # type: ignore[attr-defined]
        if occasion not in declared.occasions:
            continue
        if declared.by:
            import_string(declared.by)(original, heir, occasion)
        else:
            _copy_rows(model, declared, original, heir)


def _join_family(original: Service, heir: Service, occasion: Occasion) -> None:
    """Record that the heir has the original's data or passwords: see `selectors.guarding`."""
    if occasion == Occasion.PROMOTION or (occasion == Occasion.COPY and not original.secrets):
        return
    stays = [] if occasion in (Occasion.MOVE_INSTALL, Occasion.MOVE) else [str(original.cluster_id)]
    heir.family, heir.origins = original.family, sorted({*original.origins, *stays})
    heir.save(update_fields=["family", "origins"])


def _copy_rows(model: Any, declared: Inheritance, original: Service, heir: Service) -> None:
    owner = model._meta.get_field("service").attname
    left = {"id", "created_at", "service", *declared.without}
    columns = [one.attname for one in model._meta.fields if one.name not in left]
    for row in model.objects.filter(**{owner: original.pk}, **declared.where).values(*columns):
        model.objects.update_or_create(**{owner: heir.pk}, **{name: row[name] for name in declared.key}, defaults=row)


def _take_identity(original: Service, heir: Service, occasion: Occasion) -> None:
    """Copy to a successor the fields that its install does not set."""
    heir.channel_id, heir.scaled, heir.hook_seconds = original.channel_id, original.scaled, original.hook_seconds
    heir.deletion_protection |= original.deletion_protection
    heir.labels = original.labels if occasion == Occasion.MOVE else heir.labels | original.labels
    if occasion == Occasion.MOVE:  # a promotion leaves the rest of the stack where it is
        heir.stack, heir.member = stack_beside(original, heir), original.member
    heir.save(update_fields=["channel", "scaled", "hook_seconds", "deletion_protection", "labels", "stack", "member"])
    if occasion == Occasion.MOVE or not original.stack_id:
        _take_set(original, heir)
    if occasion == Occasion.PROMOTION or (original.objects_seen or {}).get("claims"):
        link(original, heir)


def stack_beside(original: Service, heir: Service) -> Stack | None:
    """Return the stack of the original's name in the heir's place, which is created for its first member."""
    if (stack := original.stack) is None:
        return None
    same = ("organization_id", "package_id", "version_id", "plan", "requested_by_id")
    place = {"cluster": heir.cluster, "namespace": heir.namespace, "name": stack.name, "state": StackState.PRESENT}
    return Stack.objects.get_or_create(**place, defaults={name: getattr(stack, name) for name in same})[0]


def _take_set(original: Service, heir: Service) -> None:
    """Put the heir into the original's set, whose file still names the former cluster and must not install it there.

    A standby with another name stays outside: no document describes it, so it would be pruned.
    """
    if (mark := original.describing_set) and (heir.name, heir.namespace) == (original.name, original.namespace):
        former = {*mark.get("moved_from", ()), str(original.cluster_id)} - {str(heir.cluster_id)}
        described = heir.stack or heir
        type(described).objects.filter(pk=described.pk).update(managed_by={**mark, "moved_from": sorted(former)})
        Service.objects.filter(pk=original.pk).update(managed_by=None)  # a former primary is not the set's to prune


def link(original: Service, heir: Service) -> None:
    """Record that both have the same data, so that only one of them runs at a time."""
    rows = Service.objects.filter(pk__in=[original.pk, heir.pk])
    rows.update(lineage=rows.values_list("lineage", flat=True).get(pk=original.pk) or uuid4())


def check_operation(service: Service, kind: str, parent: Operation | None) -> None:
    """Refuse to start a service on data that another one serves. One that may start on it joins the lineage."""
    if not lineages.starts(service, kind):
        return
    for owner in (service, *lineages.former_owners(service)):
        if owner.lineage:
            lock_until_commit(f"lineage {owner.lineage}")
            if other := lineages.running_relative(owner, apart_from=service):
                raise errors.second_primary(owner.name, owner.cluster.name, other.name, other.cluster.name)
            if not service.lineage:
                link(owner, service)
