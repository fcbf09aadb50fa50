"""What rendering says about each bundled chart, computed ahead so that a first start need not run Helm for every plan.

scripts/render_charts.py writes the file. An entry counts only for the exact files that were rendered, so a changed
chart is rendered and checked like any other. The file is never consulted for a package that a user publishes.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from catalog.charts import bundled, cache, reading
from catalog.rules.packing import digest, pack

FILE = "rendered.json"  # beside the charts' folders


@dataclass(frozen=True)
class Rendered:
    """What `reading.complete` added to the chart with this content."""

    content: str
    requests: dict[str, Any]  # by plan
    reach: dict[str, Any] | None

    def complete(self, chart: reading.Chart) -> None:
        """Add the same to the chart again."""
        chart.reach = self.reach
        for plan in chart.plans:
            plan["requests"] = self.requests[plan["name"]]


def find(root: Path, name: str, files: Mapping[str, bytes]) -> Rendered | None:
    """Return the entry of a bundled chart; None when it is missing, unreadable or made from other files."""
    try:
        entry = Rendered(**json.loads((root / FILE).read_bytes())[name])
    except OSError, ValueError, KeyError, TypeError:
        return None
    return entry if entry.content == _content_of(files) else None


def render_all(root: Path) -> dict[str, Rendered]:
    """Render the bundled charts and those of the stacks' applications; raise InvalidPackage when one is invalid."""
    charts = {folder.name: bundled.files_of(folder) for folder in bundled.folders(root)}
    charts.update(chart for path in bundled.stacks(root) if (chart := bundled.application_chart(path)))
    return {name: _render(name, files) for name, files in charts.items()}


def _render(name: str, files: Mapping[str, bytes]) -> Rendered:
    data = pack(name, files)
    with cache.temporary_file(data) as path:
        chart = reading.complete(reading.read(data), path)
    return Rendered(_content_of(files), {plan["name"]: plan.get("requests") for plan in chart.plans}, chart.reach)


def _content_of(files: Mapping[str, bytes]) -> str:
    """Return a digest of all files but READMEs; that of the archive would depend on the machine's zlib."""
    digests = {path: digest(data) for path, data in files.items() if Path(path).name != "README.md"}
    return digest(json.dumps(digests, sort_keys=True).encode())
