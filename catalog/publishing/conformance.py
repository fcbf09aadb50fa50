"""Publishes the result of the conformance suite with a version.

A result comes from a run on this portal or from the folder of a bundled chart. Nothing in an archive can be one.
"""

from __future__ import annotations

import json
import logging
from pathlib import Path

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from catalog.charts import cache
from catalog.models import Version
from catalog.rules import archive, conformance

logger = logging.getLogger(__name__)


def content_of(version: Version) -> str:
    """Return the digest by which a result names what was tested."""
    return conformance.content_of(archive.scan(cache.fetch(version.digest).read_bytes()).files)


def publish_result(version: Version, actor: User | None, result: conformance.Result) -> None:
    """Replace a version's result with that of its provider's run."""
    Version.objects.filter(pk=version.pk).update(conformance=conformance.as_published(result, version.definition))
    package = version.package
    write_audit(package.provider.organization, actor, "package.publish_result", package, {"version": version.version})


def publish_bundled_result(version: Version, folder: Path) -> None:
    """Give a bundled version the result in its folder, if that is of this content and newer than the one it has."""
    if not (file := folder / conformance.FILE).is_file():
        return
    try:
        result = json.loads(file.read_bytes())
        if version.conformance and version.conformance["tested_at"] >= result["tested_at"]:
            return
        conformance.caveats(result)  # a file that cannot be shown must not break the catalogue
        is_current = result["content"] == content_of(version)
    except ValueError, LookupError, TypeError:
        is_current = False
    if is_current:
        version.conformance = conformance.as_published(result, version.definition)
        version.save(update_fields=["conformance"])
    else:
        logger.info("package.result_not_of_this_version", extra={"package": folder.name})
