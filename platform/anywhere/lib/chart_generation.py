"""The files of a chart that are generated from its hand-written ones, so that Helm and the portal see a plain chart."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from pathlib import Path
from typing import Any

import yaml

from anywhere.lib import chart_form, chart_monitoring, helm_yaml, text_files

BEGIN, END = "<!-- values -->", "<!-- /values -->"
USUAL_VALUES = "# The kit's defaults follow. They are generated: to change a block, move it above this line.\n"
LIBRARIES = ("common", "kit")


def generated(chart: Path, charts: Path) -> dict[Path, str]:
    """Return what a chart's generated files should contain. `charts` has fields.yaml and the libraries.

    Raise ValueError for a file that cannot be used, and OSError for one that is missing.
    """
    fields, form, metadata = _map(charts / "fields.yaml"), _map(chart / "form.yaml"), _map(chart / "Chart.yaml")
    libraries = [one["name"] for one in metadata.get("dependencies", ()) if one["name"] in LIBRARIES]
    properties, files = form.get("properties", {}), {}
    if _map(chart / "package.yaml").get("profile") == "server":
        unwanted = [name for name, node in properties.items() if node is None]
        try:
            text = _with_usual_values(_read(chart / "values.yaml"), charts / "kit/defaults.yaml", unwanted)
            files[chart / "values.yaml"], values = text, helm_yaml.load(text)
        except helm_yaml.BadYaml as error:
            raise ValueError(f"{chart / 'values.yaml'}: {error}") from None
    else:
        values = _map(chart / "values.yaml")
    properties = chart_form.with_usual(properties, fields, values)
    properties |= {name: {"type": "object", "title": "The library", "additionalProperties": True} for name in libraries}
    schema = chart_form.schema({**form, "properties": properties}, fields, values)
    files[chart / "values.schema.json"] = json.dumps(schema, indent=1, ensure_ascii=False) + "\n"
    files[chart / "README.md"] = _with_table(chart / "README.md", chart_form.table(schema))
    if (source := chart / "monitoring/metrics.yaml").is_file():
        for name, content in chart_monitoring.files(metadata["name"], _map(source)).items():
            text = yaml.safe_dump(content, sort_keys=False, width=1000, allow_unicode=True, default_flow_style=None)
            files[source.with_name(name)] = f"# Generated from metrics.yaml.\n{text}"
    return files


def _read(file: Path) -> str:
    try:
        return text_files.with_line_feeds(text_files.decode(file.read_bytes()))
    except text_files.NotText as error:
        raise ValueError(f"{file}: {error}") from None


def _map(file: Path) -> dict[str, Any]:
    try:
        found = helm_yaml.load(_read(file))
    except helm_yaml.BadYaml as error:
        raise ValueError(f"{file}: {error}") from None
    if not isinstance(found, dict):
        raise ValueError(f"{file} is not a map")
    return found


def _with_usual_values(text: str, defaults: Path, unwanted: Collection[str]) -> str:
    """Return the hand-written part of values.yaml, followed by each top-level default that it does not have."""
    own = text.partition(USUAL_VALUES)[0].rstrip("\n")
    taken = {*(helm_yaml.load(own) or {}), *unwanted}
    blocks = re.findall(r"(?m)^(\w+)(:.*\n(?: .*\n)*)", _read(defaults))
    usual = "".join(name + rest for name, rest in blocks if name not in taken)
    return f"{own}\n\n{USUAL_VALUES}{usual}" if usual else f"{own}\n"


def _with_table(readme: Path, table: str) -> str:
    text = _read(readme)
    if BEGIN not in text or END not in text:
        raise ValueError(f"{readme} has no {BEGIN} … {END}, where the table of values goes")
    return f"{text.split(BEGIN)[0]}{BEGIN}\n{table}\n{END}{text.split(END)[1]}"
