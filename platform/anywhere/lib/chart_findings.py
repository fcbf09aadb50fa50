"""Locates a message about a chart: the file and line, if the message names them."""

from __future__ import annotations

import re
from typing import Any, Literal

Level = Literal["error", "warning"]
_PLACE = re.compile(
    r"(?<![\w.-])(?<![\w.-]/)(?P<file>(?:[\w.-]+/)*[\w.-]+\.(?:ya?ml|tpl|json|md|txt))"  # web/templates/a.yaml
    # :12, ": Line 12", ": … yaml: line 12"
    r"(?::(?P<line>\d+)|[):]{0,9} ?(?:Line|[\w :]{0,200}yaml: line) (?P<word>\d+))?"
)


def located(level: Level, message: str, chart: str = "") -> dict[str, Any]:
    """Return {level, file, line, message}; file is relative to the chart; "" and None when no location is named."""
    places = list(_PLACE.finditer(message))
    place = next((one for one in places if one["line"] or one["word"]), places[0] if places else None)
    file = place["file"] if place else ""
    line = (place["line"] or place["word"]) if place else None
    if "/" in file and (file.startswith(f"{chart}/") or re.match(r"[^/]+/(templates|charts|crds|ci)/", file)):
        file = file.partition("/")[2]
    return {"level": level, "file": file, "line": int(line) if line else None, "message": message}
