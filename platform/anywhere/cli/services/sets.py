"""`anywhere apply` and `anywhere diff`: services that are kept in files."""

from __future__ import annotations

import os
from collections import Counter
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.services import set_files

Paths = Annotated[
    list[str], typer.Option("--file", "-f", help="A YAML file, a folder of them, or - for standard input. Repeatable.")
]
Name = Annotated[str, typer.Option(help="The set's name, if no document gives it.")]
Prune = Annotated[
    bool, typer.Option("--prune", help="Uninstall what the set created and no file has; data is retained.")
]
AllowEmpty = Annotated[bool, typer.Option("--allow-empty", help="Prune even if the files have no service.")]
TakeOver = Annotated[bool, typer.Option("--take-over", help="Adopt services that belong to another set.")]
ACTIONS = {
    "install": ("+", "green", "to install"),
    "change": ("~", "yellow", "to change"),
    "retry": ("~", "yellow", "to apply again"),
    "wait": ("~", "cyan", "in progress"),
    "adopt": ("=", "cyan", "to adopt"),
    "prune": ("-", "red", "to uninstall (data is retained)"),
    "release": ("=", "cyan", "to release (keeps running)"),
    "keep": ("?", "dim", "in no file (kept)"),
    "none": (" ", "", "unchanged"),
}


def apply(
    paths: Paths,
    name: Name = "",
    prune: Prune = False,
    allow_empty: AllowEmpty = False,
    take_over: TakeOver = False,
    wait: Annotated[bool, output.wait_option("Wait until all are ready, and show the progress.")] = False,
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 3600,
) -> int:
    """Make services, apps and stacks match YAML files. Nothing changes when one of the documents is refused."""
    client = connected()
    plan = _send(client, paths, name=name, prune=prune, allow_empty=allow_empty, take_over=take_over)
    code = errors.DONE
    if plan["operation"] and wait:
        plan["operation"] = output.watch(client, plan["operation"], timeout)
        output.ended(plan["operation"])
        code = errors.DONE if plan["operation"]["state"] == "succeeded" else errors.FAILED
    if output.options.json:
        output.document(plan)
    elif plan["operation"] and not wait:
        output.out.print(f"Watch it: anywhere operations watch {plan['operation']['id']}")
    return code


def diff(
    paths: Paths, name: Name = "", prune: Prune = False, allow_empty: AllowEmpty = False, take_over: TakeOver = False
) -> int:
    """Show what apply would do. The exit code is 0 when nothing differs, and 6 when something does."""
    plan = _send(connected(), paths, name=name, prune=prune, allow_empty=allow_empty, take_over=take_over, dry_run=True)
    if output.options.json:
        output.document(plan)
    return errors.DIFFERS if plan["differs"] else errors.DONE


def _send(client: Client, paths: list[str], **options: Any) -> Any:
    """Send the files, print the plan for people, and return it."""
    sources = set_files.read(paths)
    body = {"files": sources, "secrets": set_files.secrets_of(sources, os.environ), **options}
    plan = client.post(f"{client.org}apply/", {key: value for key, value in body.items() if value})
    if not output.options.json:
        _print(plan["results"])
    return plan


def _print(lines: list[dict[str, Any]]) -> None:
    text = Text()
    for line in (line for line in lines if line["action"] != "none" or line.get("notes")):
        mark, style, phrase = ACTIONS[line["action"]]
        text.append(f"{mark} {line['kind']} {line['namespace']}/{line['name']} on {line['cluster']}: {phrase}\n", style)
        for change in line["changes"]:
            before = "" if line["action"] == "install" else f"{errors.quoted(change['before'])} → "
            text.append(f"    {change['path']}: {before}{errors.quoted(change['after'])}".replace("\n", "\\n") + "\n")
        text.append("".join(f"    {note}\n" for note in line.get("notes", ())), "dim")
    counts = Counter(line["action"] for line in lines)
    summary = ", ".join(f"{counts[action]} {phrase}" for action, (_, _, phrase) in ACTIONS.items() if counts[action])
    output.out.print(text.append(f"{summary or 'The set is empty'}."), soft_wrap=True)
