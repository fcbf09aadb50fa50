"""The audit trail of an organization or, without one, of the portal, searched and filtered."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from django.db.models import Q, QuerySet, TextField
from django.db.models.functions import Cast

from anywhere.accounts.models import AuditEntry, Organization

MAX_WORDS = 8
BATCH = 1000
FILTERS = {
    "actor": "E-mail address of the actor.",
    "action": "What was done, such as `service.install`.",
    "subject": "Kind of the target, such as `service`.",
    "q": "Words that must all occur in the actor, action, target name or detail.",
}


def entries(organization: Organization | None, **filters: Sequence[str]) -> QuerySet[AuditEntry]:
    """Return the entries that match all given `FILTERS`; `actor`, `action` and `subject` match any of their values."""
    rows = AuditEntry.objects.filter(organization=organization).select_related("actor")
    for name, column in (("actor", "actor__email"), ("action", "action"), ("subject", "subject_type")):
        if given := filters.get(name):
            rows = rows.filter(**{f"{column}__in": given})
    words = " ".join(filters.get("q") or ()).split()[:MAX_WORDS]
    if words:
        rows = rows.annotate(detail_text=Cast("detail", TextField()))
    for word in words:
        rows = rows.filter(
            Q(actor__email__icontains=word)
            | Q(action__icontains=word)
            | Q(subject_name__icontains=word)
            | Q(detail_text__icontains=word)
        )
    return rows


def oldest_first(rows: QuerySet[AuditEntry]) -> Iterator[list[AuditEntry]]:
    """Yield all entries in batches; each is one short query, so a slow reader holds no transaction open."""
    remaining = ordered = rows.order_by("created_at", "id")
    while batch := list(remaining[:BATCH]):
        yield batch
        last = batch[-1]
        remaining = ordered.filter(created_at__gte=last.created_at).exclude(created_at=last.created_at, id__lte=last.id)
