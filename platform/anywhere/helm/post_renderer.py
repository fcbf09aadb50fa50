"""Post-renderers: programs that Helm runs between rendering and applying a release, installed as plugins."""

from __future__ import annotations

import json
from collections.abc import Sequence
from pathlib import Path


def install(plugins: Path, name: str, command: str, arguments: Sequence[str]) -> tuple[str, ...]:
    """Install a program as a post-renderer plugin and return the Helm arguments that enable it."""
    folder = plugins / name
    folder.mkdir(parents=True, exist_ok=True, mode=0o700)
    plugin = {
        "apiVersion": "v1",
        "type": "postrenderer/v1",
        "name": name,
        "version": "1.0.0",
        "runtime": "subprocess",
        "runtimeConfig": {"platformCommand": [{"command": command, "args": list(arguments)}]},
    }
    (folder / "plugin.yaml").write_text(json.dumps(plugin), encoding="utf-8")
    return ("--post-renderer", name)
