"""The folders that are linked to a project.

They are listed beside the configuration, not in the folders. So `deploy` uploads no link, and a cloned repository
brings none along.
"""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from pathlib import Path

from anywhere.cli.lib import config


@dataclass(frozen=True)
class FolderLink:
    """The environment of a folder. Server and organization are only compared with those in use."""

    folder: str
    server: str
    organization: str
    project: str
    environment: str


def _file() -> Path:
    return config.path().with_suffix(".links.json")


def _all() -> dict[Path, FolderLink]:
    try:
        return {Path(one["folder"]): FolderLink(**one) for one in json.loads(_file().read_text(encoding="utf-8"))}
    except (OSError, ValueError, TypeError, KeyError):
        return {}


def nearest() -> FolderLink | None:
    """Return the link of the current folder, or else of the nearest one above it."""
    links = _all()
    try:
        return next((links[one] for one in (Path.cwd(), *Path.cwd().parents) if one in links), None)
    except OSError:  # the current folder has been deleted
        return None


def add(link: FolderLink) -> None:
    """Store a link in place of the folder's earlier one."""
    config.write(_file(), [asdict(one) for one in (_all() | {Path(link.folder): link}).values()])


def remove(link: FolderLink) -> None:
    """Delete a link."""
    config.write(_file(), [asdict(one) for one in _all().values() if one != link])
