"""The client of the person who is signed in."""

from __future__ import annotations

from typing import Any

from anywhere.cli.lib import config, environments, errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.times import own_time_zone


class ClientOfCommand(Client):
    """The client of a command, which looks for services in the environment that is named or linked."""

    def __init__(self, current: config.Config) -> None:
        super().__init__(current)
        self._places: dict[tuple[str, str, bool], tuple[str, str]] = {}

    def place(self, cluster: str = "", namespace: str = "", *, only_named: bool = False) -> tuple[str, str]:
        """Return the environment's place, unless --cluster or --namespace say otherwise.

        These win over the variables and the link; a conflict with --project or --environment is refused.
        With `only_named`, as for an id, the variables and the link do not count.
        """
        if (key := (cluster, namespace, only_named)) not in self._places:
            self._places[key] = self._place(*key)
        return self._places[key]

    def _place(self, cluster: str, namespace: str, only_named: bool) -> tuple[str, str]:
        is_named = bool(output.options.project or output.options.environment)
        if not is_named and (only_named or (cluster and namespace)):
            return cluster, namespace
        chosen = environments.choice(self, has_place=bool(cluster or namespace))
        if chosen is None:
            return cluster, namespace
        found = environments.resolve(self, chosen)
        own, name = found["cluster"], environments.reference(found)
        if cluster in ("", own["name"], own["id"]) and namespace in ("", found["namespace"]):
            environments.announce(found, chosen.origin)
            return own["id"], found["namespace"]
        if is_named:
            raise errors.places_differ(name, own["name"], found["namespace"])
        output.err.print(f"Not in {name} ({chosen.origin}): the options name another place.", soft_wrap=True)
        return cluster, namespace


def connected() -> Client:
    """Return the client for the server and organization in use."""
    current = config.load()
    current.server = output.options.server or current.server
    current.organization = output.options.org or current.organization
    client = ClientOfCommand(current)
    client.fetch = lambda missing: output.fetch(client, missing)
    return client


def fill_time_zone(client: Client, me: dict[str, Any]) -> str:
    """Return the account's time zone, first setting it to this machine's if it is empty."""
    if me.get("time_zone") == "" and (zone := own_time_zone()):
        me = client.edit("PATCH", "account/", lambda now: {"time_zone": now["time_zone"] or zone})
    return str(me.get("time_zone", ""))
