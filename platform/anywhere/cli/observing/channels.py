"""Commands for the channels that alerts are sent to."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import DONE, FAILED
from anywhere.cli.lib.session import connected

app = typer.Typer(invoke_without_command=True)
ChannelName = Annotated[str, typer.Argument(help="The channel, by name or ID.")]


def find(client: Client, name: str) -> Any:
    """Return the organization's channel of this name or id."""
    return client.named("channel", f"{client.org}channels/", name)


@app.callback()
def list_channels(context: typer.Context) -> None:
    """List the notification channels, with their quiet hours; add, test and remove them."""
    if context.invoked_subcommand is None:
        client = connected()
        output.listing(
            client.pages(f"{client.org}channels/"),
            ("NAME", "KIND", "ENABLED", "QUIET HOURS"),
            lambda one: (one["name"], one["kind"], "yes" if one["enabled"] else "no", quiet_hours(one)),
            "No channels. Add one: anywhere alerts channels add",
        )


@app.command("add")
def add(
    name: Annotated[str, typer.Argument(help="Its name.")],
    kind: Annotated[
        str, typer.Option(help="email, webhook, slack, teams, discord, telegram, pagerduty, alertmanager.")
    ],
    to: Annotated[
        list[str] | None, typer.Option(metavar="EMAIL", help="An address of an email channel. Repeatable.")
    ] = None,
    settings: Annotated[
        str, typer.Option(help="A YAML or JSON file with its settings, such as url; - for standard input.")
    ] = "",
    severity: Annotated[list[str] | None, typer.Option(help="Only critical, warning or info. Repeatable.")] = None,
) -> None:
    """Add a channel. Its settings come from a file, since most of them are secrets."""
    given = files.read_map(settings, "The settings cannot be read") if settings else {}
    body = {"name": name, "kind": kind, "settings": given | ({"to": to} if to else {})}
    client = connected()
    made = client.post(f"{client.org}channels/", body | ({"severities": severity} if severity else {}))
    secret = made["settings"].get("secret")
    shown = f" Its signing secret is shown only now: {secret}" if secret else ""
    output.result(made, f"Added {made['name']}.{shown}")


@app.command("test")
def send_test(channel: ChannelName) -> int:
    """Send a test notification now; the exit code says whether it was delivered."""
    client = connected()
    found = client.post(f"channels/{find(client, channel)['id']}/test/")
    output.result(found, "Delivered." if found["delivered"] else f"Not delivered: {found['detail']}")
    return DONE if found["delivered"] else FAILED


@app.command("remove")
def remove(channel: ChannelName) -> None:
    """Remove a channel, with its unsent notifications."""
    client = connected()
    found = find(client, channel)
    client.call("DELETE", f"channels/{found['id']}/")
    output.result(None, f"Removed {found['name']}.")


def quiet_hours(channel: dict[str, Any]) -> str:
    """Return the quiet hours of a channel with their time zone."""
    hours = channel["quiet_hours"]
    if not hours:
        return "none"
    whose = f", for {hours['person']}" if "person" in hours else ""
    return f"{hours['from']}-{hours['to']} ({hours['time_zone']}{whose})"
