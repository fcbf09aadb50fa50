"""Keeps a standby able to read the archive of its source."""

from __future__ import annotations

from collections.abc import Iterator

from catalog.models import Version
from catalog.rules.guards import GuardRefusal
from services.backups.selectors import archive_format
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.standbys import selectors

CODE = "standby.archive_format"


def refusals(service: Service, choice: Choice) -> Iterator[GuardRefusal]:
    """Yield a refusal for each pair whose source would write a later format than its standby reads."""
    wanted = archive_format(choice.version)
    if wanted == archive_format(service.version):
        return
    for row in selectors.involving(service).filter(selectors.FOLLOWS):
        if row.source == service and archive_format(_running(row.service)) < wanted:
            detail = f"Its standby {row.service.name} could not read the archive of version {choice.version.version}."
            yield GuardRefusal(CODE, "version", detail, f"Upgrade {row.service.name} to that version first.")
        elif row.service == service and wanted < archive_format(row.source.version):
            detail = f"Version {choice.version.version} cannot read the archive of its source {row.source.name}."
            yield GuardRefusal(CODE, "version", detail, "Stay with this version.")


def _running(service: Service) -> Version:
    """Return the version of the last change that succeeded."""
    last = service.revisions.exclude(status="failed").order_by("-number").first()
    return (last or service).version
