"""The CLI's configuration: the server and the token, in one file readable only by its owner."""

from __future__ import annotations

import json
import os
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass
class Config:
    """The server, the token and the organization in use; environment variables win over the file."""

    server: str = ""
    token: str = ""
    organization: str = ""


def path() -> Path:
    """Return the file: $ANYWHERE_CONFIG, else anywhere/config.json under the user's configuration folder."""
    if named := os.environ.get("ANYWHERE_CONFIG"):
        return Path(named)
    base = os.environ.get("XDG_CONFIG_HOME") or str(Path.home() / ".config")
    return Path(base) / "anywhere" / "config.json"


def read(file: Path) -> Config:
    """Return what a file has; nothing if it is missing or damaged."""
    try:
        stored = json.loads(file.read_text(encoding="utf-8"))
        return Config(**{k: str(v) for k, v in stored.items() if k in asdict(Config())})
    except (OSError, ValueError, AttributeError):
        return Config()


def load() -> Config:
    """Return the configuration."""
    config = read(path())
    config.server = os.environ.get("ANYWHERE_SERVER", config.server)
    config.token = os.environ.get("ANYWHERE_TOKEN", config.token)
    config.organization = os.environ.get("ANYWHERE_ORGANIZATION", config.organization)
    return config


def save(config: Config) -> Path:
    """Write the configuration with mode 0600 and return the file's path."""
    return write(path(), asdict(config))


def write(file: Path, document: object) -> Path:
    """Replace a JSON file that only its owner can read, and return its path."""
    file.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    temporary = file.with_suffix(".new")
    descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600)
    with os.fdopen(descriptor, "w", encoding="utf-8") as out:
        json.dump(document, out, indent=2)
    temporary.replace(file)
    return file
