"""docker-compose.yml as Compose reads it."""

from __future__ import annotations

import re
from typing import Any

import yaml

from anywhere.launcher.paths import ROOT

INNERMOST = re.compile(r"\$\{(\w+):[-?]([^{}]*)\}")  # a default may have a variable in it


def compose_services(**given: str) -> dict[str, dict[str, Any]]:
    """Return the services of the file, with these variables and the defaults of the others filled in."""
    text = (ROOT / "docker-compose.yml").read_text()
    while INNERMOST.search(text):
        text = INNERMOST.sub(lambda found: given.get(found[1], found[2]), text)
    return dict(yaml.safe_load(text)["services"])
