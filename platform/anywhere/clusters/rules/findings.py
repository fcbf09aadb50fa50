"""Findings reported before an action: errors, warnings and notes, each with a suggested fix."""

from __future__ import annotations

from dataclasses import asdict, dataclass
from typing import Any


@dataclass(frozen=True)
class Finding:
    """One message for the user; `level` is error, warning or note. Applying `manifest` fixes the problem."""

    level: str
    code: str
    title: str
    detail: str = ""
    fix: str = ""
    field: str | None = None
    manifest: str | None = None

    def as_dict(self) -> dict[str, Any]:
        """Return the finding as the API serializes it."""
        return {key: value for key, value in asdict(self).items() if value is not None}
