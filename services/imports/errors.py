"""Errors of imports."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from anywhere.lib.errors import ConflictFault, UserFault
from anywhere.operations.errors import OperationFailed

NOT_DECLARED = "Its package imports no databases with these settings."
PRACTICE = "A practice cluster runs no servers."
IS_STANDBY = "It is a standby."
NOT_RUNNING = "It is not running."
NO_FILES = "It is imported from a running server only."
NO_SCHEMAS = "Its import cannot leave schemas out."
NO_SOURCE = "Give either the URI of the source or the size of a dump file."
NO_POD = "No server of the service is running. See its Overview tab for the reason."
UNCHANGED = "The source and the service are unchanged."
DISCARDED = "The source is unchanged, and nothing of the copy is left."
REOPENED = "The source accepts writes as before. The import is not finished."
CUT_OVER = "The service accepts writes. The source is as it was at the cut-over."
NOT_CLEANED = (
    "The source may still be read-only, or keep a replication slot that fills its disk. Cancel the import once both"
    " answer, or clean up manually as the manual's page on imports says."
)


class NoImport(ConflictFault):
    """The service takes no import now, or its import is at another stage."""

    code = "import.not_possible"
    title = "This is not possible for the import now"


class InvalidSource(UserFault):
    """The source of an import is missing, or its URI cannot be read."""

    code = "import.invalid_source"
    title = "The source cannot be used"


class ImportUnfinished(ConflictFault):
    """The service follows a source, which would keep all its changes for it."""

    code = "import.unfinished"
    title = "An import is in progress"


def unfinished(name: str) -> ImportUnfinished:
    """Return the error of stopping a service during its import."""
    return ImportUnfinished(f"Run `anywhere import finish {name}` or `anywhere import cancel {name}` first.")


def failed(verb: str, cause: str) -> OperationFailed:
    """Return the failure of a verb."""
    if verb == "check":
        return OperationFailed(cause, code="import.refused", title="The database cannot be imported yet")
    return OperationFailed(cause, code="import.failed", title="The import has failed")


def stopped(error: Mapping[str, Any], kept: str) -> OperationFailed:
    """Return the failure of a step again, with what the clean-up has left."""
    return OperationFailed(error["detail"], kept=kept, **{key: error[key] for key in ("code", "title", "whose")})
