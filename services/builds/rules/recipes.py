"""What a build is made from, as the values and the package of a service say it."""

from __future__ import annotations

import hashlib
import io
import json
import tarfile
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from anywhere.kubernetes.objects import mapping_at, text_at
from catalog.rules.values import find, holds

PLANNED = "-planned"  # ends `built.key`, the only place for it that the charts of earlier releases accept


@dataclass(frozen=True)
class Recipe:
    """A source and how to build it. `base`, `script` and `env` belong to the builder "script"."""

    url: str = ""
    ref: str = ""
    upload: str = ""
    files: Mapping[str, str] = field(default_factory=dict, repr=False)
    folder: str = ""
    builder: str = "auto"
    dockerfile: str = "Dockerfile"
    base: str = ""
    script: str = ""
    env: Mapping[str, str] = field(default_factory=dict)
    username: str = ""
    token: str = field(default="", repr=False)
    secret: str = ""
    ssh_key: str = field(default="", repr=False)
    host_key: str = ""
    version: str = ""
    install_command: str = ""
    build_command: str = ""
    predates_plans: bool = False

    @property
    def key(self) -> str:
        """Return a digest of what decides the image, besides the commit. A new login needs no new build."""
        method = [self.folder, self.builder, self.dockerfile, self.base, self.script, dict(self.env)]
        commands = [self.version, self.install_command, self.build_command]
        return self.source_key + _digest(method + commands if any(commands) else method)

    @property
    def source_key(self) -> str:
        """Return the beginning of `key`, which stays the same with another builder or base image."""
        return _digest([self.url, self.ref] if self.url else self.upload or dict(self.files))


def _digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:16]


def of_values(definition: Mapping[str, Any], values: Mapping[str, Any]) -> Recipe | None:
    """Return the recipe in merged values; None when nothing is to be built."""
    declared, source = definition.get("build"), mapping_at(values, "source")
    if declared is None or not holds(declared, values):
        return None
    given: dict[str, Any] = {key: text_at(source, "git", key) for key in ("url", "ref", "username", "token", "secret")}
    given |= {key: text_at(source, key) for key in ("upload", "folder", "builder", "dockerfile", "version")}
    given |= {f"{step}_command": text_at(source, f"{step}Command").strip() for step in ("install", "build")}
    given |= {f"{whose}_key": text_at(source, "git", f"{whose}Key").strip() for whose in ("ssh", "host")}
    given["files"] = {name: str(text) for name, text in mapping_at(source, "files").items()}
    if "script" in declared and given["builder"] != "dockerfile":
        base = _image(find(values, declared["image"]), text_at(values, "serverVersion"))
        given |= {"builder": "script", "base": base, "script": declared["script"], "env": declared.get("env")}
    recipe = Recipe(**{key: value for key, value in given.items() if value})
    return recipe if recipe.url or recipe.upload or recipe.files else None


def given_image(values: Mapping[str, Any]) -> str:
    """Return the repository of the image that merged values name, with the registry that it is pulled from."""
    registry = text_at(values, "global", "imageRegistry") or text_at(values, "image", "registry")
    return f"{registry.rstrip('/')}/{text_at(values, 'image', 'repository')}"


def _image(image: Any, default_tag: str) -> str:
    registry, repository, tag, digest = (text_at(image, key) for key in ("registry", "repository", "tag", "digest"))
    return f"{registry.rstrip('/')}/{repository}" + (f"@{digest}" if digest else f":{tag or default_tag}")


def archive_of(files: Mapping[str, str]) -> bytes:
    """Return the files as a .tar.gz archive."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w:gz") as archive:
        for name, text in sorted(files.items()):
            entry, content = tarfile.TarInfo(name), text.encode()
            entry.size, entry.mode = len(content), 0o755 if text.startswith("#!") else 0o644
            entry.mtime = 10**9  # a wheel cannot hold a file from before 1980
            archive.addfile(entry, io.BytesIO(content))
    return buffer.getvalue()
