"""The alert source for imports that may fill the disk of their source."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from django.db.models import Q

from anywhere.alerts.observations import Known, Observation, Subject, source
from anywhere.operations.models import ACTIVE
from services.core.models import ServiceState
from services.imports import errors, selectors
from services.imports.models import ServiceImport

PREFIX, GRACE = "import:", timedelta(minutes=2)


@source
def stalled_imports(known: Known, now: datetime) -> Iterator[Observation]:
    """Yield an observation for each import that does not follow its source, or was not cleaned up."""
    is_left = Q(operation__error__kept__startswith=errors.NOT_CLEANED, service__state=ServiceState.PRESENT)
    stalled = ServiceImport.objects.filter(is_left | selectors.FOLLOWING & Q(failing_since__lte=now - GRACE))
    failing = {f"{PREFIX}{row.service_id}": row for row in stalled.exclude(operation__state__in=ACTIVE)}
    for key, row in failing.items():
        service = row.service
        yield Observation(
            service.organization_id, key, code="import.stalled", severity="critical",
            title=f"The import into {service.name} is stuck", package=service.package.name,
            detail=f"{row.problem} Its source keeps all changes for it." if row.problem else errors.NOT_CLEANED,
            next="Fix the cause, start the import again, or cancel it.", service=Subject(service.pk, service.name),
            cluster=Subject(service.cluster_id, service.cluster.name),
            labels={**service.labels, "namespace": service.namespace},
        )  # fmt: skip
    for organization, key in known:
        if key.startswith(PREFIX) and key not in failing:
            yield Observation(organization, key, is_failing=False)
