"""The panels and alert rules of published versions, read from their archives, which never change."""

from __future__ import annotations

import logging
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from catalog.charts import cache
from catalog.charts.reading import monitoring_schema
from catalog.errors import ChartDamaged
from catalog.models import Version
from catalog.rules import archive as archives
from catalog.rules import monitoring
from catalog.rules.faults import ArchiveRefused

logger = logging.getLogger(__name__)


def panels_of(version: Version) -> list[dict[str, Any]]:
    """Return a version's dashboard panels; empty if it has no dashboard or the dashboard no longer validates."""
    return _of(version, "dashboard", monitoring.read_panels)


def alerts_of(version: Version) -> list[dict[str, Any]]:
    """Return a version's alert rules as {name, expression, for, severity, summary, help}."""
    return _of(version, "alerts", monitoring.read_alerts)


Read = Callable[[archives.ChartFiles, Mapping[str, Any], Mapping[str, Any]], list[dict[str, Any]]]


def _of(version: Version, part: str, read: Read) -> list[dict[str, Any]]:
    path = (version.definition.get("monitoring") or {}).get(part)
    if not path:
        return []
    try:
        return _read(version.digest, part, path, read)
    except (ChartDamaged, ArchiveRefused) as refusal:
        logger.warning(f"package.{part}_not_read", extra={"version": str(version), "reason": refusal.detail})
        return []


@lru_cache(maxsize=128)
def _read(digest: str, part: str, path: str, read: Read) -> list[dict[str, Any]]:
    archive = archives.scan(cache.fetch(digest).read_bytes())
    return read(archive, {"monitoring": {part: path}}, monitoring_schema())
