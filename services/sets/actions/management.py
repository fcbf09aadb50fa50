"""Grants or ends the provider's management as a document says.

Unlike other settings, this does not wait until the service is ready: a change that fails must not keep a provider in.
"""

from __future__ import annotations

from anywhere.accounts.models import User
from services.core.actions.grants import end_management, grant_management
from services.core.selectors.grants import grant_of
from services.sets.actions.comparing import Changes
from services.sets.rules.documents import errors_at
from services.sets.rules.targets import SetTarget, change, path_in
from services.sets.selectors import installed
from services.sets.selectors.installed import Installed

GRANT_NOTE = (
    "{provider} can then operate {service} and read its logs, and its updates run its code beside your data. "
    "Read what you grant: anywhere providers managed terms {package}"
)


def save_management(user: User, target: SetTarget, row: Installed) -> tuple[Changes, list[str]]:
    """Return the changes that were made, and a note on each new grant; raise ManagementNotOffered."""
    changes, notes = [], []
    for member, service in installed.services_of(row).items():
        is_wanted, path = target.specs[member].is_managed, path_in(member, "managed")
        if is_wanted is None or is_wanted == (grant_of(service) is not None):
            continue
        changes.append(change(path, not is_wanted, is_wanted))
        if is_wanted:
            with errors_at(path):
                provider = grant_management(service, user).provider.name
            notes.append(GRANT_NOTE.format(provider=provider, service=service.name, package=service.package.reference))
        else:
            end_management(service, user)
    return changes, notes
