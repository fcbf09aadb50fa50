"""If-Match: a service is changed only if the client has seen its current generation, which every edit increments."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from typing import Any

from django.db import transaction
from django.db.models import Q, QuerySet

from anywhere.lib.times import format_time
from anywhere.operations.models import Operation
from services.core import errors
from services.core.models import Service, Stack
from services.core.selectors.stack_details import generation

EDIT_KINDS = ("change", "scale", "autoscale", "rollback")
MAX_EDITS = 20
# Our ETags: the generation, then a digest of the response. They are weak, since responses may be compressed.
_TAG = re.compile(r'(?:W/)?"(?:(\d{1,9})(?:\.[^"]*)?|[^"]*)"')


def generations_in(if_match: str) -> set[int]:
    """Return the generations in an If-Match header; ETags in other formats are ignored."""
    return {int(number) for number in _TAG.findall(if_match) if number}


@contextmanager
def require_unchanged(service: Service, if_match: str | None) -> Iterator[None]:
    """Open a transaction in which the service matches If-Match; raise ServiceChanged when it does not.

    Without the header, or with `*`, any state matches.
    """
    with transaction.atomic():
        if if_match is not None and if_match.strip() != "*":
            row = Service.objects.select_for_update(of=("self",)).only("pk", "name", "generation").get(pk=service.pk)
            _check(row.name, row.generation, if_match, lambda seen: _edits_since(row, seen))
        yield


@contextmanager
def require_stack_unchanged(stack: Stack, if_match: str | None) -> Iterator[None]:
    """Like `require_unchanged`, for a stack; an edit of any of its services counts as a change of the stack."""
    with transaction.atomic():
        if if_match is not None and if_match.strip() != "*":
            Stack.locking().only("pk").get(pk=stack.pk)
            members = list(Service.objects.select_for_update(of=("self",)).filter(stack=stack).only("pk"))
            now = generation(stack)
            _check(stack.name, now, if_match, lambda seen: _edits_of_stack(stack, members, now - seen))
        yield


def _check(name: str, now: int, if_match: str, edits_since: Callable[[int], list[dict[str, Any]]]) -> None:
    seen = generations_in(if_match)
    if now not in seen:
        if not seen:
            raise errors.unknown_generation(name, now)
        raise errors.service_changed(name, now, edits_since(max(seen)))


def _edits_since(service: Service, seen: int) -> list[dict[str, Any]]:
    """Return the edits after a generation, oldest first."""
    rows = Operation.objects.filter(
        subject_type="service", subject_id=service.pk, generation__gt=seen, kind__in=EDIT_KINDS
    )
    return _as_documents(_newest(rows))


def _edits_of_stack(stack: Stack, members: Iterable[Service], count: int) -> list[dict[str, Any]]:
    """Return the edits that raised the generations of the members by `count`, oldest first.

    An edit of the stack increments the generation of every member it changes.
    """
    of_stack = Q(subject_type="stack", subject_id=stack.pk, kind="change_stack")
    ids = [service.pk for service in members]
    of_members = Q(subject_type="service", subject_id__in=ids, kind__in=EDIT_KINDS, parent=None)
    found: list[Operation] = []
    for row in _newest(Operation.objects.filter(of_stack | of_members)):
        if count <= 0:
            break
        changed = {change["path"].partition(".")[0] for change in row.changes or []}
        count -= len(changed) if row.kind == "change_stack" else 1
        found.append(row)
    return _as_documents(found)


def _newest(rows: QuerySet[Operation]) -> QuerySet[Operation]:
    return rows.select_related("requested_by").defer("input_blob").order_by("-created_at")[:MAX_EDITS]


def _as_documents(newest: Iterable[Operation]) -> list[dict[str, Any]]:
    """Return [{at, by, kind, summary, operation, changes}], oldest first."""
    return [
        {
            "at": format_time(row.created_at),
            "by": row.requested_by.email if row.requested_by else None,
            "kind": row.kind,
            "summary": row.summary or row.kind,
            "operation": str(row.pk),
            "changes": row.changes or [],
        }
        for row in reversed(list(newest))
    ]
