"""Writes the manual's list of the bundled packages and stacks: `python -m scripts.package_list`."""

from __future__ import annotations

from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[1]
CHARTS = ROOT / "helm-charts"
PAGE = ROOT / "docs" / "reference" / "packages.md"
PACKAGES = """\
# Bundled packages

`anywhere install NAME` takes each name on this page, which `make schema` writes from the packages. You can also
[add any Helm repository](../how-to/add-a-repository.md), or
[package a service](../how-to/package-a-service.md) of your own.

## Services

[What is managed](what-is-managed.md) compares the databases, the brokers and the object store.

| name | title | what it is |
|---|---|---|"""
STACKS = """
## Applications and stacks

Each of these installs several services as one, such as [an application](../how-to/install-an-application.md)
with its database.

| name | title | what it is |
|---|---|---|"""


def page() -> str:
    """Return the page, with the packages and the stacks in alphabetical order."""
    lines = [PACKAGES]
    for folder in sorted(path.parent for path in CHARTS.glob("*/package.yaml")):
        package = yaml.safe_load((folder / "package.yaml").read_text())
        link = f"[{folder.name}](../../helm-charts/{folder.name}/README.md)"
        lines.append(f"| {link} | {package['title']} | {package['summary']} |")
    lines.append(STACKS)
    for path in sorted(CHARTS.glob("stacks/*.yaml")):
        stack = yaml.safe_load(path.read_text())
        lines.append(f"| {stack['name']} | {stack['title']} | {stack['summary']} |")
    return "\n".join(lines) + "\n"


if __name__ == "__main__":
    PAGE.write_text(page())
