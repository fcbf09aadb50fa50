"""Loads a local chart as an archive for upload: a folder is packed, an archive is read as is."""

from __future__ import annotations

import io
import re
import tarfile
import zlib
from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import Any

from anywhere.cli.lib import errors
from anywhere.lib import helm_yaml, text_files
from anywhere.lib.chart_archive import files_of, pack

ALWAYS_IGNORED = (".git/", "templates/.?*")  # the second is Helm's default rule
_SUBCHART = re.compile(r"charts/[^/]+(/Chart\.yaml|\.tgz)")


def archive(path: Path) -> bytes:
    """Return a chart as a reproducible archive; raise CliError when the path cannot be used."""
    try:
        return _packed(path) if path.is_dir() else path.read_bytes()
    except OSError as error:
        raise errors.unreadable("The chart cannot be read", str(path), error.strerror or error) from None


def _packed(folder: Path) -> bytes:
    if not (folder / "Chart.yaml").is_file():
        raise errors.unreadable("This is not a chart", str(folder), "There is no Chart.yaml in it.")
    files = {name: path.read_bytes() for name, path in _files(folder)}
    try:
        metadata = helm_yaml.load_metadata(text_files.decode(files["Chart.yaml"]))
    except (helm_yaml.BadYaml, text_files.NotText) as error:
        raise errors.unreadable("The chart cannot be read", str(folder / "Chart.yaml"), error) from None
    chart = metadata if isinstance(metadata, Mapping) else {}
    if missing := _missing_dependencies(chart, files):
        raise errors.dependencies_missing(missing, str(folder))
    return pack(str(chart.get("name") or folder.resolve().name), files)


def _missing_dependencies(chart: Mapping[str, Any], files: Mapping[str, bytes]) -> list[str]:
    """Return the names of subcharts that Chart.yaml lists and `charts/` does not have."""
    listed = chart.get("dependencies")
    names = [str(one.get("name")) for one in listed if isinstance(one, Mapping)] if isinstance(listed, list) else []
    present = {_subchart_name(path, data) for path, data in files.items() if _SUBCHART.fullmatch(path)}
    return [name for name in names if name not in present]


def _subchart_name(path: str, data: bytes) -> str:
    """Return the name in a subchart's Chart.yaml: Helm ignores what its folder or its archive is called."""
    try:
        if path.endswith(".tgz"):
            data = next(content for name, content in files_of(io.BytesIO(data)) if name == "Chart.yaml")
        return str(helm_yaml.load_metadata(text_files.decode(data))["name"])
    except (tarfile.TarError, zlib.error, OSError, EOFError, StopIteration, ValueError, LookupError, TypeError):
        return ""


def _files(folder: Path) -> Iterator[tuple[str, Path]]:
    """Yield (path in the chart, file) for every file that .helmignore does not exclude."""
    ignore = folder / ".helmignore"
    try:
        lines = text_files.decode(ignore.read_bytes()).splitlines() if ignore.is_file() else []
    except text_files.NotText as error:
        raise errors.unreadable("The chart cannot be read", str(ignore), error) from None
    rules = [line.strip() for line in (*ALWAYS_IGNORED, *lines) if line.strip() and not line.lstrip().startswith("#")]
    waiting = [folder]
    while waiting:
        for path in sorted(waiting.pop().iterdir()):
            name = path.relative_to(folder).as_posix()
            if is_ignored(name, path.is_dir(), rules):
                continue
            if path.is_dir():
                waiting.append(path)
            else:
                yield name, path


def is_ignored(name: str, is_folder: bool, rules: list[str]) -> bool:
    """Return whether .helmignore excludes a path, by Helm's rules: `!` excludes paths that do not match."""
    for rule in rules:
        is_negative = rule.startswith("!")
        only_folders = rule.endswith("/")
        is_match = _matches(name, rule.removeprefix("!").removesuffix("/"))
        if is_negative and ((only_folders and not is_folder) or not is_match):
            return True
        if not is_negative and is_match and (is_folder or not only_folders):
            return True
    return False


def _matches(name: str, rule: str) -> bool:
    """Return whether a pattern matches: the whole path if the pattern has a slash, else the base name."""
    subject = name if "/" in rule else name.rpartition("/")[2]
    parts = re.split(r"(\*|\?|\[[^\]]*\])", rule.removeprefix("/"))
    wild = {"*": "[^/]*", "?": "[^/]"}
    pattern = "".join(wild.get(part, part if part.startswith("[") else re.escape(part)) for part in parts)
    return re.fullmatch(pattern, subject) is not None
