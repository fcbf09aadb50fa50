"""Commands for teams."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.people.organizations import Role

app = typer.Typer(no_args_is_help=True)
Addresses = Annotated[list[str] | None, typer.Option(help="A member's address. Repeatable.")]


@app.command("list")
def list_teams() -> None:
    """List the teams of the organization."""
    client = connected()
    output.listing(
        client.pages(f"{client.org}teams/"),
        ("NAME", "ROLE", "MEMBERS"),
        lambda team: (team["name"], team["role"], ", ".join(team["members"])),
        "There are no teams. Create one: anywhere teams create NAME --role ROLE",
    )


@app.command("create")
def create(name: str, role: Role = "viewer", add: Addresses = None) -> None:
    """Create a team, whose members have at least its role."""
    client = connected()
    _print(client.post(f"{client.org}teams/", {"name": name, "role": role, "members": add or []}))


@app.command("change")
def change(
    team: str,
    name: Annotated[str, typer.Option(help="A new name.")] = "",
    role: Role = "",
    add: Addresses = None,
    remove: Addresses = None,
) -> None:
    """Add or remove members, or change a team's role or name."""
    client = connected()
    leaving = {address.lower() for address in remove or ()}

    def changed(current: dict[str, Any]) -> dict[str, Any]:
        if absent := leaving - set(current["members"]):
            raise errors.not_found("member", min(absent), "List the team's members: anywhere teams list")
        members = sorted({*current["members"], *(add or ())} - leaving)
        return {"name": name or current["name"], "role": role or current["role"], "members": members}

    _print(client.edit("PATCH", _address(client, team), changed))


@app.command("delete")
def delete(team: str) -> None:
    """Delete a team. Its members stay in the organization."""
    client = connected()
    client.call("DELETE", _address(client, team))
    output.result(None, f"Deleted the team {team}.")


def _address(client: Client, team: str) -> str:
    teams = f"{client.org}teams/"
    return f"{teams}{client.named('team', teams, team)['id']}/"


def _print(team: dict[str, Any]) -> None:
    members = output.count(len(team["members"]), "member")
    output.result(team, f"The team {team['name']} gives the role {team['role']} to {members}.")
