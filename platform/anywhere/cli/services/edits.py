"""Changing a service from the CLI: the merge patch, its plan, and the prompts before it."""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from typing import Any

import typer
from rich.text import Text

from anywhere.cli.lib import output, prices
from anywhere.cli.lib.client import Client, Edits
from anywhere.cli.lib.errors import DONE, REFUSED, quoted


def patch(client: Client, service: dict[str, Any], body: dict[str, Any]) -> Any:
    """Patch a service and return the operation. Concurrent changes are kept; a change to the same value conflicts."""
    seen = service["desired"]["generation"]
    return client.change("PATCH", f"services/{service['id']}/", body, seen, lambda edits: _collides(edits, body))


def _collides(edits: Edits, body: Mapping[str, Any]) -> bool:
    """Return whether any edit overlaps the body's changes."""
    own = {("value", path) for path in _paths(body.get("values") or {})}
    own |= {(what, "") for what in ("plan", "version") if body.get(what)}
    changes = [change for edit in edits for change in edit["changes"]]
    return any(what == change["what"] and _overlaps(path, change["path"]) for change in changes for what, path in own)


def _overlaps(one: str, other: str) -> bool:
    return one == other or one.startswith(f"{other}.") or other.startswith(f"{one}.")


def _paths(values: Mapping[str, Any], above: str = "") -> Iterator[str]:
    for key, value in values.items():
        path = above + str(key).replace(".", "\\.")
        if isinstance(value, Mapping) and value:
            yield from _paths(value, f"{path}.")
        else:
            yield path


def takes_plan_size(client: Client, service: dict[str, Any], body: dict[str, Any], option: bool | None) -> bool:
    """Return whether to use the sizes of the new plan: from the command line, else by asking the user.

    When no prompt is possible, keep the sizes and say so.
    """
    if option is not None:
        return option
    address = f"services/{service['id']}/sizes/"
    found = client.get(address, plan=body["plan"], version=body.get("version"))["results"]
    if not found:
        return False
    now = ", ".join(f"{one['title']}: {quoted(one['now'])}" for one in found)
    then = ", ".join(f"{one['title']}: {quoted(one['plan'])}" for one in found)
    if output.options.json or not sys.stdin.isatty():
        if not output.options.json:
            output.err.print(Text(f"Kept {now}. Plan {body['plan']} has {then}; apply that with --plan-size."))
        return False
    output.err.print(Text(f"{service['name']} has {now}. Plan {body['plan']} has {then}."))
    return typer.confirm("Use the plan's size?", default=False, err=True)


def plan(client: Client, address: str, body: dict[str, Any], timeout: float) -> int:
    """Print the plan of a change to the service or stack at `address`; return REFUSED if it would be refused."""
    found = output.answer(client, client.post(f"{address}plan/", body), timeout)
    if output.options.json:
        output.document(found)
    else:
        _print(found)
    return REFUSED if found["refusals"] else DONE


def _print(found: dict[str, Any]) -> None:
    output.out.print(found["summary"])
    for value in found["values"]:
        default = "  (its default)" if value["to_default"] else ""
        what = value["path"] or value["what"]
        output.out.print(Text(f"{what}: {quoted(value['before'])} → {quoted(value['after'])}{default}"))
    for one in found["changes"]:
        reference = one["object"]
        title = f"{one['action']} {reference['kind']} {reference['name']}"
        output.out.print(Text.assemble((title, "bold"), f"  {one['effect']}"))
        if one["diff"]:
            output.out.print(Text(one["diff"], "dim"))
    prices.show(found.get("price"), is_result=True)
    for warning in found.get("warnings", []):
        output.err.print(Text(f"Warning: {warning['detail']} {warning['way']}", "yellow"))
    for refusal in found["refusals"]:
        output.err.print(Text(f"Refused: {refusal['detail']} {refusal['way']}", "red"))
