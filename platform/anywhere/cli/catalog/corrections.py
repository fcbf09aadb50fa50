"""A publisher's corrections to a package's card, install form and Connect page; the chart stays unchanged."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

import typer
from rich.text import Text

from anywhere.cli.lib import files, output, values
from anywhere.cli.lib.client import package_address
from anywhere.cli.lib.completion import PackageName
from anywhere.cli.lib.session import connected
from anywhere.lib import helm_yaml

WHO = {"publisher": "corrected", "package": "from package.yaml", "rules": "detected automatically"}


def correct(
    package: PackageName,
    version: Annotated[str, typer.Option(help="From this version on; the newest by default.")] = "",
    file: Annotated[
        str,
        typer.Option("-f", "--file", help="A YAML file that replaces all edits; - reads standard input."),
    ] = "",
    title: Annotated[str, typer.Option(help="The name on the card.")] = "",
    summary: Annotated[str, typer.Option(help="What it is, in a sentence.")] = "",
    category: Annotated[str, typer.Option(help="The category.")] = "",
    icon: Annotated[str, typer.Option(help="A file with an SVG.")] = "",
) -> None:
    """Edit the listing of a package. Without options, print the edits as a file for --file."""
    client = connected()
    number = version or client.package(package)["version"]
    address = f"{package_address(package)}versions/{quote(number, safe='')}/corrections/"
    given = {"title": title, "summary": summary, "category": category}
    given["icon"] = files.read(icon, "The icon cannot be read") if icon else ""
    card = {key: text for key, text in given.items() if text}
    if not file and not card:
        _print(package, client.get(address))
        return
    if file:
        body = {**read(file), **card}
        found = client.save("PUT", address, body, {"corrections": body})
    else:
        found = client.edit("PUT", address, lambda shown: {**shown["corrections"], **card})
    if output.options.json:
        output.document(found)
    else:
        output.out.print(f"{package} {number} and later versions are shown with these edits.")


def read(name: str) -> dict[str, Any]:
    """Return the corrections in a file; an empty one has none."""
    return values.load(name, "file with listing edits")


def _print(package: str, found: dict[str, Any]) -> None:
    """Print the corrections as YAML, with the settings they apply to as comments."""
    if output.options.json:
        output.document(found)
        return
    connect = found["connect"]
    lines = [f"{package} {found['version']}" + (f", edited since {found['since']}" if found["since"] else "")]
    if address := connect["address"]:
        lines.append(f"address: {address['service']}:{address['port']} ({address['protocol']}), {WHO[address['by']]}")
    for entry in (connect["login"] or {"entries": []})["entries"]:
        place = entry["value"] or f"key {entry['key']} of the Secret {entry['secret']}"
        lines.append(f"{entry['name']}: {place}, {WHO[connect['login']['by']]}")
    for one in found["unfit"]:
        lines.append(f"does not fit this version, {one['place']}: {one['detail']}")
    text = "".join(f"# {line}\n" for line in lines) + helm_yaml.to_yaml(found["corrections"])
    output.out.print(Text(text.rstrip()), soft_wrap=True)
