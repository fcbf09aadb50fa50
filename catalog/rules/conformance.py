"""The result of the conformance suite for one version, and what a card may promise because of it."""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Mapping
from typing import Any

Result = Mapping[str, Any]
FILE = "conformance.json"  # in the folder of a bundled chart; in an archive it is never read
OUTCOMES = PASSED, FAILED, NOT_CHECKED = "passed", "failed", "not_checked"
CHECKS = {  # in their order: what a failure skips promises less than what came before it
    "install": "Install",
    "backup": "Back up",
    "restore": "Restore",
    "rotate": "Rotate a login",
    "pod": "Kill a pod",
    "all": "Kill all pods at once",
    "node": "Lose a node",
    "full": "Fill a volume",
    "group": "Make a volume group-writable",
    "out": "Scale out",
    "in": "Scale in",
    "alert": "Raise an alert",
    "upgrade": "Upgrade from the previous version",
    "grow": "Grow from the smallest plan",
}
PROMISES = {"node": "High availability", "restore": "Backup and restore", "rotate": "Password rotation"}
WITHOUT_DATA = {"restore": "Configuration backup"}  # for a package whose backups leave its data out
LONG_PAUSE_SECONDS = 35
_VERSION = re.compile(rb"""(?m)^version:[ "']*([^\s"'+]*).*$""")
_UNMANAGED = re.compile(rb"(?m)^unmanaged:\n(?: .*\n)*")
_DEFINE = re.compile(rb"""\{\{-?\s*define\s+"([^"]+)"\s*-?\}\}""")
_COMMENT = re.compile(rb"(?s)\{\{-?\s*/\*.*?\*/\s*-?\}\}")
_QUOTED = re.compile(rb'"([\w./-]+)"')


def promises(result: Result | None) -> list[str]:
    """Return what the checks that have passed allow a card to say."""
    passed = {check["name"] for check in (result or {}).get("checks", ()) if check["outcome"] == PASSED}
    titles = PROMISES if (result or {}).get("backs_up_data", True) else PROMISES | WITHOUT_DATA
    return [promise for name, promise in titles.items() if name in passed]


def caveats(result: Result | None) -> list[str]:
    """Return the sentences that go with the promises: a failure, long pauses, what backups leave out."""
    if not result:
        return []
    found = [f"It failed the test “{CHECKS[one['name']]}”." for one in result["checks"] if one["outcome"] == FAILED]
    passed = [check for check in result["checks"] if check["outcome"] == PASSED]
    slowest = max(passed, key=lambda check: check["pause_seconds"], default=None)
    if slowest and slowest["pause_seconds"] > LONG_PAUSE_SECONDS:
        found.append(f"Writes paused for {slowest['pause_seconds']:.0f} s in the test “{CHECKS[slowest['name']]}”.")
    if "node" in {check["name"] for check in passed} and result.get("declared_pause", 0) > LONG_PAUSE_SECONDS:
        found.append(f"The loss of a node can pause writes for about {result['declared_pause']} s.")
    return [*found, result["left_out"]] if result["left_out"] else found


def as_published(result: Result, definition: Mapping[str, Any]) -> Result:
    """Return the result with what the package declares: its longest pause, and backups that leave the data out.

    The suite turns off only one of its nodes, so it may not see that pause.
    """
    parts = (part for role in definition.get("role", ()) for part in (role, role.get("leader", {})))
    published = {**result, "declared_pause": max((part.get("pauseSeconds", 0) for part in parts), default=0)}
    return (
        published if definition.get("conformance", {}).get("backedUp", True) else published | {"backs_up_data": False}
    )


def content_of(files: Mapping[str, bytes]) -> str:
    """Return a digest of what decides how a chart behaves.

    Its texts for people and its result do not count, nor the `+DIGEST` of its version. Of a library, only those named
    templates count that the chart includes, directly or through each other.
    """
    own = {path: data for path, data in files.items() if not path.endswith((".md", "icon.svg", FILE))}
    own["Chart.yaml"] = _VERSION.sub(rb"version: \1", own["Chart.yaml"], count=1)
    if "package.yaml" in own:
        own["package.yaml"] = _UNMANAGED.sub(b"", own["package.yaml"])
    libraries = tuple(
        path.removesuffix("Chart.yaml") + "templates/"
        for path, data in own.items()
        if path.endswith("/Chart.yaml") and re.search(rb"(?m)^type: *library\b", data)
    )
    offered: dict[bytes, bytes] = {}
    for path in sorted(path for path in own if path.startswith(libraries)):
        _, *parts = _DEFINE.split(_COMMENT.sub(b"", own.pop(path)))
        offered |= {name: text.strip() for name, text in zip(parts[::2], parts[1::2], strict=True)}
    unread = list(own.values())
    while unread:
        for name in set(_QUOTED.findall(unread.pop())) & offered.keys():
            unread.append(offered.pop(name))
            own[f"library:{name.decode()}"] = unread[-1]
    digests = {path: hashlib.sha256(data).hexdigest() for path, data in own.items()}
    return hashlib.sha256(json.dumps(digests, sort_keys=True).encode()).hexdigest()
