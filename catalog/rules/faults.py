"""The exception raised for an invalid archive."""

from __future__ import annotations


class ArchiveRefused(ValueError):
    """The archive is rejected: a stable code and a sentence."""

    def __init__(self, code: str, detail: str) -> None:
        super().__init__(detail)
        self.code = code
        self.detail = detail
