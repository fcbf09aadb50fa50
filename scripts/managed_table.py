"""Writes the manual's page of what is managed, from the bundled engines: `python -m scripts.managed_table`."""

from __future__ import annotations

import json
from pathlib import Path

from catalog.rules import definition, documents
from catalog.rules.archive import ChartFiles
from catalog.rules.capabilities import CAPABILITIES, YES, Capability, capabilities_of

ROOT = Path(__file__).resolve().parents[1]
PAGE = ROOT / "docs" / "reference" / "what-is-managed.md"
INTRODUCTION = """\
# What is managed

The table shows what each bundled engine declares. Its page in the catalogue and `anywhere catalog show NAME` say the
same, and also what the [conformance tests](../how-to/verify-a-cluster.md) have verified.
`make schema` writes this page from the packages.
"""


def engines() -> dict[str, list[Capability]]:
    """Return the capabilities of the bundled engines, by the name of the chart."""
    schema = json.loads((ROOT / "catalog" / "rules" / "package.schema.json").read_text())
    by_name = {}
    for folder in sorted(path.parent for path in ROOT.glob("helm-charts/*/package.yaml")):
        files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
        chart = ChartFiles(folder.name, files)
        declared = definition.with_hook_scripts(definition.read(chart, schema), chart)
        values = documents.load_values(files["values.yaml"], "values.yaml")
        if capabilities := capabilities_of(declared, values, definition.read_plans(declared, chart)):
            by_name[folder.name] = capabilities
    return by_name


def page(by_name: dict[str, list[Capability]]) -> str:
    """Return the page: the table, what its rows mean, and the reason for each cell but "yes"."""
    lines = [INTRODUCTION, f"| | {' | '.join(by_name)} |", "|---" * (len(by_name) + 1) + "|"]
    for row in zip(*by_name.values(), strict=True):
        cells = [_cell(name, cell) for name, cell in zip(by_name, row, strict=True)]
        lines.append(f"| {row[0].title} | {' | '.join(cells)} |")
    lines += ["", *(f"- **{title}.** {meaning}" for title, meaning in CAPABILITIES.values())]
    lines += ["", "## Limits and reasons"]
    for name, capabilities in by_name.items():
        if reasons := [f"- **{cell.title}.** {cell.detail}" for cell in capabilities if cell.state != YES]:
            lines += ["", f"### {name}", "", *reasons]
    return "\n".join(lines) + "\n"


def _cell(engine: str, capability: Capability) -> str:
    return YES if capability.state == YES else f"[{capability.state.replace('_', ' ')}](#{engine})"


if __name__ == "__main__":
    PAGE.write_text(page(engines()))
