"""Errors of reports."""

from __future__ import annotations

from anywhere.lib.errors import ConflictFault

PRACTICE = "A practice cluster runs no servers."
NOT_RUNNING = "It is not running."
NO_CANCEL = "Its rows cannot be cancelled."


class NoReport(ConflictFault):
    """The service has no such report, or cannot be asked now."""

    code = "report.not_available"
    title = "This report is not available"
