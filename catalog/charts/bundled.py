"""The charts that come with the portal, packaged from their folders."""

from __future__ import annotations

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from catalog.charts.reading import read_stack
from catalog.errors import InvalidPackage
from catalog.rules import application, conformance, documents
from catalog.rules.archive import REQUIRED_VALUES
from catalog.rules.faults import ArchiveRefused
from catalog.rules.packing import digest, pack
from catalog.rules.values import put

EXCLUDED = {"ci", "charts", "tests", conformance.FILE}  # a result is about the archive, so it is not in it
LOCAL_REPOSITORY = "file://../"


def folders(root: Path) -> list[Path]:
    """Return the folders that hold a package, by name."""
    return sorted(path.parent for path in root.glob("*/package.yaml") if (path.parent / "Chart.yaml").is_file())


def stacks(root: Path) -> list[Path]:
    """Return the files that hold a stack, by name."""
    return sorted((root / "stacks").glob("*.yaml"))


def images(root: Path) -> dict[str, set[str]]:
    """Return the images of images.yaml by who uses them: a chart, a stack, `backups` or `builds`."""
    found: dict[str, set[str]] = {}
    for entry in yaml.safe_load((root / "images.yaml").read_text())["images"]:
        for user in entry["used_by"]:
            found.setdefault(user, set()).update(f"{entry['image']}:{tag}" for tag in entry["tags"])
    return found


def pack_stack(file: Path) -> bytes:
    """Return a stack file as it is published.

    Beside it, STACK.svg is its icon, and the files of a folder STACK/MEMBER are that member's source.
    """
    stack, folder = _stack(file), file.with_suffix("")
    if not folder.is_dir() and not application.member_of(stack) and "icon" not in stack:
        return file.read_bytes()
    stack = application.as_published(stack)
    for member in stack["members"]:
        files = _files(folder / member["name"])
        if code := {path: data.decode() for path, data in files.items()}:
            member["values"] = put(member.get("values", {}), "source.files", code)
    return yaml.safe_dump(stack, sort_keys=False).encode()


def application_chart(file: Path) -> tuple[str, dict[str, bytes]] | None:
    """Return the name and the files of the chart of a stack's application, if it has one."""
    stack = _stack(file)
    if (member := application.member_of(stack)) is None:
        return None
    return application.chart_name(stack), application.chart_files(stack, member, files_of(file.parents[1] / "webapp"))


def _stack(file: Path) -> dict[str, Any]:
    stack, icon = read_stack(file.read_bytes(), file.name), file.with_suffix(".svg")
    return {**stack, "icon": icon.read_text()} if icon.is_file() else stack


def files_of(folder: Path) -> dict[str, bytes]:
    """Return the files of a chart's folder, including its dependencies from sibling folders under charts/."""
    files = _files(folder)
    for dependency in _local_dependencies(files["Chart.yaml"], folder):
        files |= {f"charts/{dependency.name}/{path}": data for path, data in _files(dependency).items()}
    return files


def pack_folder(folder: Path) -> bytes:
    """Return the archive of a chart's folder."""
    return pack(folder.name, files_of(folder))


def with_version(files: Mapping[str, bytes], version: str) -> dict[str, bytes]:
    """Return the files of a chart with another version in its Chart.yaml."""
    text = re.sub(r"(?m)^version:.*$", f'version: "{version}"', files["Chart.yaml"].decode(), count=1)
    return {**files, "Chart.yaml": text.encode()}


def changed_version(version: str, data: bytes) -> str:
    """Return the version number for changed content: the original with the content's digest appended."""
    return f"{version}{'.' if '+' in version else '+'}{digest(data)[:8]}"


def _files(folder: Path) -> dict[str, bytes]:
    found: dict[str, bytes] = {}
    for path in sorted(folder.rglob("*")):
        parts = path.relative_to(folder).parts
        left_out = parts[0] in EXCLUDED and "/".join(parts) != REQUIRED_VALUES
        if left_out or any(part.startswith((".", "__pycache__")) for part in parts) or path.is_symlink():
            continue
        if path.is_file():
            found["/".join(parts)] = path.read_bytes()
    return found


def _local_dependencies(chart: bytes, folder: Path) -> list[Path]:
    try:
        metadata = documents.load(chart, f"{folder.name}/Chart.yaml")
    except ArchiveRefused as refusal:
        raise InvalidPackage(refusal.detail, code=refusal.code) from None
    found = []
    for entry in metadata.get("dependencies") or []:
        repository = str(entry.get("repository", ""))
        beside = folder.parent / repository.removeprefix(LOCAL_REPOSITORY)
        if (
            not repository.startswith(LOCAL_REPOSITORY)
            or beside.parent != folder.parent
            or not (beside / "Chart.yaml").is_file()
        ):
            raise InvalidPackage(f"{folder.name} needs {entry.get('name')}, which is not in a folder beside it.")
        found.append(beside)
    return found
