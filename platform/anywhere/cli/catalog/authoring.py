"""Commands that write a package's chart on this machine. They need no portal."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from typing import Annotated

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.lib import installation
from anywhere.lib.chart_generation import LIBRARIES, generated

CHARTS = installation.ROOT / "helm-charts"
STARTER = Path(__file__).with_name("starter")
NAME = re.compile(r"[a-z]([a-z0-9-]{0,28}[a-z0-9])?")
TAKEN = (*LIBRARIES, "tools", "metrics", "certificate", "yes", "no", "on", "off", "true", "false", "null", "y", "n")


def new(
    name: Annotated[str, typer.Argument(help="The package's name, and that of the folder to create.")],
) -> None:
    """Create a starter chart for a small server, which can be installed and published as it is."""
    if not NAME.fullmatch(name) or name in TAKEN:
        raise errors.bad_package_name(name, TAKEN)
    folder = Path(name)
    try:
        folder.mkdir()
        for source in sorted(path for path in STARTER.rglob("*") if path.is_file()):
            file = folder / source.relative_to(STARTER)
            file.parent.mkdir(exist_ok=True)
            file.write_bytes(source.read_bytes().replace(b"STARTER", name.encode()))
        for library in LIBRARIES:
            shutil.copytree(CHARTS / library, folder / "charts" / library, ignore=shutil.ignore_patterns("__pycache__"))
    except OSError as error:
        raise errors.chart_not_written(name, error.strerror or error) from None
    _generate(folder)
    _report(
        folder, sorted(folder.iterdir()), f"Wrote {folder}. Describe your server in {folder}/templates/server.yaml."
    )


def generate(chart: Annotated[Path, typer.Argument(help="The chart's folder.")] = Path()) -> None:
    """Write a chart's schema, default values, alerts and panels from its form.yaml and monitoring/metrics.yaml."""
    changed = _generate(chart)
    _report(chart, changed, "\n".join(f"Wrote {file}." for file in changed) or "Everything is up to date.")


def _generate(chart: Path) -> list[Path]:
    try:
        files = generated(chart, CHARTS)
        changed = [file for file, text in files.items() if not file.is_file() or file.read_bytes() != text.encode()]
        for file in changed:
            file.write_bytes(files[file].encode())
    except (OSError, ValueError) as error:
        raise errors.chart_not_written(str(chart), error) from None
    except (KeyError, TypeError, AttributeError) as error:
        why = f"form.yaml or metrics.yaml lacks a key, or has a value of the wrong kind ({error})."
        raise errors.chart_not_written(str(chart), why) from None
    return changed


def _report(chart: Path, files: list[Path], text: str) -> None:
    if output.options.json:
        output.document({"chart": str(chart), "written": [str(file) for file in files]})
    else:
        output.out.print(Text(text), soft_wrap=True)
