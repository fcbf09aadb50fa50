"""The bundled charts as they are published: with their libraries, and with the profile of package.yaml expanded."""

import shutil
from pathlib import Path
from typing import Any

import yaml

from catalog.rules import profile
from catalog.rules.archive import ChartFiles

CHARTS = Path(__file__).resolve().parents[2] / "helm-charts"
COMPILED = shutil.ignore_patterns("__pycache__")


def definition_of(chart: str | Path) -> dict[str, Any]:
    """Return the package.yaml of a bundled chart, or of the chart in a folder, as the portal sees it."""
    folder = CHARTS / chart
    files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    return profile.expanded(yaml.load(files["package.yaml"], yaml.CSafeLoader), ChartFiles(folder.name, files))


def copy_chart(name: str, target: Path, charts: Path = CHARTS) -> Path:
    """Copy a chart into a folder, with the libraries that it depends on in its charts/, and return the copy."""
    copy = Path(shutil.copytree(charts / name, target / name, ignore=COMPILED))
    for library in yaml.safe_load((copy / "Chart.yaml").read_text())["dependencies"]:
        shutil.copytree(charts / library["name"], copy / "charts" / library["name"], ignore=COMPILED)
    return copy
