"""Signing in and out, and the account."""

from __future__ import annotations

import socket
from typing import Annotated, Any

import typer

from anywhere.cli import config, errors, files, output
from anywhere.cli.client import Client
from anywhere.cli.errors import CliError
from anywhere.cli.times import own_time_zone


def connected() -> Client:
    """Return the client for the server and organization in use."""
    current = config.load()
    current.server = output.options.server or current.server
    current.organization = output.options.org or current.organization
    client = Client(current)
    client.fetch = lambda missing: output.fetch(client, missing)
    return client


def login(
    server: Annotated[str, typer.Option(help="The address of the portal, such as https://anywhere.example.org")],
    email: Annotated[str, typer.Option(help="Your e-mail address.")],
    password_stdin: Annotated[
        bool, typer.Option("--password-stdin", help="Read the password from standard input.")
    ] = False,
) -> None:
    """Sign in; a token is saved for later commands."""
    password = files.read_password() if password_stdin else typer.prompt("Password", hide_input=True)
    if not password:
        raise errors.password_missing()
    if not server.startswith(("http://", "https://")):
        raise errors.invalid_address(server)
    fresh = config.Config(server=server.rstrip("/"))
    name = f"anywhere on {socket.gethostname()}"[:80]
    answer = Client(fresh).post("auth/tokens/", {"email": email, "password": password, "name": name})
    fresh.token = answer["token"]
    fresh.organization = output.options.org or _organization(Client(fresh))
    config.save(fresh)
    if output.options.json:
        shown = {k: v for k, v in answer.items() if k != "token"}
        output.document({**shown, "server": fresh.server, "organization": fresh.organization})
    else:
        output.out.print(f"Signed in to {fresh.server} as {email}; organization {fresh.organization or 'none'}.")


def _organization(client: Client) -> str:
    """Return the organization the user last worked in; "" when they belong to none."""
    me = client.get("account/")
    first = me["organizations"][0]["slug"] if me["organizations"] else ""
    return me.get("organization") or first  # older portals omit this field


def fill_time_zone(client: Client, me: dict[str, Any]) -> str:
    """Return the account's time zone, first setting it to this machine's if it is empty."""
    if me.get("time_zone") == "" and (zone := own_time_zone()):
        me = client.edit("PATCH", "account/", lambda now: {"time_zone": now["time_zone"] or zone})
    return str(me.get("time_zone", ""))


def account(
    name: Annotated[str | None, typer.Option(help="Change your name.")] = None,
    time_zone: Annotated[str | None, typer.Option(help="Change your time zone, such as Europe/Berlin.")] = None,
) -> None:
    """Show or change your name and time zone."""
    client = connected()
    changes = {field: value for field, value in (("name", name), ("time_zone", time_zone)) if value is not None}
    me = client.save("PATCH", "account/", changes) if changes else client.get("account/")
    output.result(me, f"{me['name'] or me['email']}; time zone {me['time_zone'] or 'not set'}.")


def logout() -> None:
    """Revoke the token and remove it from this machine."""
    current = config.load()
    if current.token:
        client = Client(current)
        try:
            for token in client.pages("account/tokens/"):
                if current.token.startswith(token["prefix"]):
                    client.call("DELETE", f"account/tokens/{token['id']}/")
        except CliError:
            pass  # it may be revoked already
    config.save(config.Config(server=current.server))
    output.out.print("Signed out.")
