"""The client of the person who is signed in."""

from __future__ import annotations

from typing import Any

from anywhere.cli.lib import config, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.times import own_time_zone


def connected() -> Client:
    """Return the client for the server and organization in use."""
    current = config.load()
    current.server = output.options.server or current.server
    current.organization = output.options.org or current.organization
    client = Client(current)
    client.fetch = lambda missing: output.fetch(client, missing)
    return client


def fill_time_zone(client: Client, me: dict[str, Any]) -> str:
    """Return the account's time zone, first setting it to this machine's if it is empty."""
    if me.get("time_zone") == "" and (zone := own_time_zone()):
        me = client.edit("PATCH", "account/", lambda now: {"time_zone": now["time_zone"] or zone})
    return str(me.get("time_zone", ""))
