"""Commands for organizations, their people, and invitations."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Role = Annotated[str, typer.Option(help="viewer, operator, member or owner.")]
Slug = Annotated[str, typer.Argument(help="The short name of the organization.")]
Yes = Annotated[bool, typer.Option("--yes", "-y", help="Do not ask for confirmation.")]


@app.command("list")
def list_organizations() -> None:
    """List your organizations."""
    _table(connected().pages("organizations/"), ("slug", "name", "role"), "You are in no organization yet.")


@app.command("create")
def create(name: str) -> None:
    """Create an organization, which you own."""
    made = connected().post("organizations/", {"name": name})
    output.result(made, f"Created {made['slug']}. Use it: anywhere --org {made['slug']} …")


@app.command("delete")
def delete(slug: Slug, yes: Yes = False) -> None:
    """Delete an empty organization that you own."""
    delete_below("organizations/", slug, yes)


def delete_below(parent: str, slug: str, is_confirmed: bool) -> None:
    """Delete the organization at this path of the API, after asking."""
    if not is_confirmed:
        output.confirm(f"Delete {slug}", "Its settings, packages, backup recovery key and audit trail are lost.")
    connected().call("DELETE", f"{parent}{quote(slug, safe='')}/")
    output.result(None, f"Deleted {slug}.")


@app.command("approvals")
def approvals(
    second_person: Annotated[bool, typer.Option("--second-person/--one-person", help="How many must approve.")],
) -> None:
    """Set whether an approval, such as that of a model, requires two people."""
    client = connected()
    changed = client.save("PATCH", client.org, {"needs_second_person": second_person})
    output.result(changed, f"An approval requires {'two people' if second_person else 'one person'}.")


@app.command("people")
def people() -> None:
    """List the members of the organization, and pending invitations."""
    columns = ("EMAIL", "NAME", "ROLE", "STATE", "LIMITED TO")
    output.listing(_people(connected()), columns, _person_row, "There are no members.")


def _person_row(person: dict[str, Any]) -> tuple[str, ...]:
    state = "disabled" if person.get("is_disabled") else person["state"]
    if person.get("is_suspended"):
        state += ", suspended until sign-in"
    if error := person.get("mail_error"):
        state += f", not mailed: {error}"
    return person["email"], person["name"], person["role"], state, _limit_of(person)


def _limit_of(person: dict[str, Any]) -> str:
    limit = person.get("limit")
    return (limit["environment"] or f"the namespace {limit['namespace']}") if limit else ""


@app.command("invite")
def invite(
    email: str,
    role: Role = "member",
    limit: Annotated[str, typer.Option(metavar="PROJECT/ENVIRONMENT", help="Limit them to this environment.")] = "",
) -> None:
    """Invite any address, and print its one-time link; the person is a member once they accept."""
    client = connected()
    body = {"email": email, "role": role} | ({"environment": limit} if limit else {})
    _print_link(client.post(f"{client.org}members/", body))


@app.command("renew-link")
def renew_link(email: str) -> None:
    """Replace the link of an invitation, and mail it again."""
    client = connected()
    _print_link(client.post(f"{_member_address(client, email)}link/"))


def _print_link(invited: dict[str, Any]) -> None:
    if not invited["link"]:
        output.result(invited, f"{invited['email']} is invited. A new organization's links are sent only by mail.")
        return
    mail = "An email was sent; you can also" if invited.get("mail_state") == "sending" else "No email is sent, so"
    output.result(invited, f"{invited['email']} is invited. {mail} pass on this one-time link:\n{invited['link']}")


@app.command("role")
def change_role(email: str, role: Annotated[str, typer.Argument(help="viewer, operator, member or owner.")]) -> None:
    """Change the role of a member, or of somebody who is invited."""
    client = connected()
    changed = client.save("PATCH", _member_address(client, email), {"role": role})
    reason = "" if changed["role"] == role else f" through a team or single sign-on; without that, {role}"
    output.result(changed, f"{changed['email']} has the role {changed['role']}{reason}.")


@app.command("limit")
def change_limit(
    email: str,
    environment: Annotated[str, typer.Argument(help="PROJECT/ENVIRONMENT, or none for the whole organization.")],
) -> None:
    """Limit a member, or somebody who is invited, to one environment."""
    client = connected()
    body = {"environment": None if environment == "none" else environment}
    changed = client.save("PATCH", _member_address(client, email), body)
    reach = f"is limited to {_limit_of(changed)}" if changed["limit"] else "has access to the whole organization"
    output.result(changed, f"{changed['email']} {reach}.")


@app.command("remove")
def remove(email: str) -> None:
    """Remove a member, or withdraw an invitation."""
    client = connected()
    client.call("DELETE", _member_address(client, email))
    output.result(None, f"{email} is not in the organization any more.")


def _people(client: Client) -> list[dict[str, Any]]:
    invited = [{**one, "name": "", "state": "invited"} for one in client.pages(f"{client.org}invitations/")]
    return [*client.pages(f"{client.org}members/"), *invited]


def _member_address(client: Client, email: str) -> str:
    found = next((one for one in _people(client) if one["email"] == email.strip().lower()), None)
    if found is None:
        raise errors.not_found("member", email, "List them: anywhere organizations people")
    return f"{client.org}members/{found['id']}/"


@app.command("invitations")
def invitations() -> None:
    """List the invitations that you can accept or decline."""
    rows = connected().pages("invitations/")
    shown = [{**one, "organization": one["organization"]["slug"]} for one in rows] if not output.options.json else rows
    _table(shown, ("organization", "role", "invited_by"), "You have no pending invitations.")


@app.command("accept")
def accept(organization: Annotated[str, typer.Argument(help="Its short name, as in the list of invitations.")]) -> None:
    """Accept an invitation."""
    client = connected()
    joined = client.post(f"invitations/{_invitation(client, organization)}/accept/")
    output.result(joined, f"You are {joined['role']} of {joined['name']}. Use it: anywhere --org {joined['slug']} …")


@app.command("decline")
def decline(
    organization: Annotated[str, typer.Argument(help="Its short name, as in the list of invitations.")],
) -> None:
    """Decline an invitation."""
    client = connected()
    client.post(f"invitations/{_invitation(client, organization)}/decline/")
    output.result(None, f"The invitation to {organization} is declined.")


def _invitation(client: Client, organization: str) -> str:
    for invitation in client.pages("invitations/"):
        if organization in (invitation["organization"]["slug"], invitation["id"]):
            return str(invitation["id"])
    raise errors.invitation_not_found(organization)


def _table(rows: list[dict[str, Any]], columns: tuple[str, ...], empty: str) -> None:
    titles = tuple(column.replace("_", " ").upper() for column in columns)
    output.listing(rows, titles, lambda row: [row.get(column) for column in columns], empty)
