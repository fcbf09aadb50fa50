"""Keeps a standby able to read its source."""

from __future__ import annotations

from collections.abc import Iterator

from catalog.models import Version
from catalog.rules.guards import GuardRefusal
from catalog.rules.values import find
from services.backups.selectors import archive_format
from services.core.actions.service_choices import Choice
from services.core.models import Service
from services.core.rules.values import logins
from services.core.selectors.effective_values import declared_mirror, merged_values
from services.standbys import selectors

CODE, MIRROR_CODE = "standby.archive_format", "standby.mirror"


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


def mirror_refusals(service: Service, choice: Choice) -> Iterator[GuardRefusal]:
    """Yield a refusal for each change of a source that would lock out a mirror, or clients after the takeover."""
    if not declared_mirror(service):
        return
    before, after = merged_values(service), choice.merged_for(service)
    for row in selectors.involving(service).filter(selectors.FOLLOWS, source=service):
        name = row.service.name
        for path in find(choice.version.definition, "standby.mirror.fixed") or ():
            if (find(before, path) or None) != (find(after, path) or None):  # an earlier version may lack it
                detail = f"Its standby {name} could not read it after a change of {path}."
                yield GuardRefusal(MIRROR_CODE, path, detail, f"Uninstall {name}, and create it again afterwards.")
        if logins.entries(before) != logins.entries(after) and "users" not in _running(row.service).definition:
            detail = f"The version of its standby {name} supports neither rotated passwords nor the logins of bindings."
            yield GuardRefusal(MIRROR_CODE, logins.LOGINS, detail, f"Upgrade {name} first.")


def _running(service: Service) -> Version:
    """Return the version of the last change that succeeded."""
    last = service.revisions.exclude(status="failed").order_by("-number").first()
    return (last or service).version
