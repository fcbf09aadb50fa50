"""Commands for administrators of the portal: its people and organizations."""

from __future__ import annotations

from typing import Annotated, Any
from urllib.parse import quote

import typer

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local
from anywhere.cli.people.organizations import Slug, Yes, delete_below

app = typer.Typer(no_args_is_help=True)
people_app = typer.Typer(no_args_is_help=True)
organizations_app = typer.Typer(no_args_is_help=True)
Search = Annotated[str, typer.Option(help="Filter by a part of the name or email address.")]


@people_app.command("list")
def list_people(search: Search = "") -> None:
    """List all users."""
    people = connected().pages("admin/people/", q=search)
    output.listing(people, ("EMAIL", "NAME", "STATE", "ORGANIZATIONS", "SIGNED IN"), _person_row, "Nobody matches.")


@people_app.command("disable")
def disable(email: str) -> None:
    """Disable a user: revoke their tokens and end their sessions. Their roles stay."""
    _change(email, "is disabled", is_active=False)


@people_app.command("enable")
def enable(email: str) -> None:
    """Enable a disabled user."""
    _change(email, "can sign in", is_active=True)


@people_app.command("promote")
def promote(email: str) -> None:
    """Make a user a portal administrator."""
    _change(email, "is an administrator", is_administrator=True)


@people_app.command("demote")
def demote(email: str) -> None:
    """Revoke a user's administrator permissions."""
    _change(email, "is not an administrator", is_administrator=False)


@people_app.command("confirm-address")
def confirm_address(email: str) -> None:
    """Confirm that an account belongs to the owner of its address."""
    _change(email, "is confirmed", is_address_confirmed=True)


@people_app.command("lift-limits")
def lift_limits(email: str) -> None:
    """Remove the sign-up limits of a user, and of the organizations that they own."""
    client = connected()
    person = client.post(f"{_address(client, email)}lift-limits/")
    output.result(person, f"{email} and their organizations have no sign-up limits.")


@people_app.command("reset-link")
def reset_link(email: str) -> None:
    """Print a one-time password reset link for a user."""
    client = connected()
    reset = client.post(f"{_address(client, email)}reset-link/")
    output.result(reset, f"Pass this on to {email}. It works until {local(reset['expires_at'])}:\n{reset['link']}")


@organizations_app.command("list")
def list_organizations(search: Search = "") -> None:
    """List all organizations with their owners."""
    output.listing(
        connected().pages("admin/organizations/", q=search),
        ("SLUG", "NAME", "MEMBERS", "OWNERS"),
        lambda row: (row["slug"], row["name"], row["member_count"], ", ".join(row["owners"]) or "none"),
        "No organization matches.",
    )


@organizations_app.command("appoint-owner")
def appoint_owner(slug: Slug, email: str) -> None:
    """Appoint an owner of an organization that has no active one."""
    organization = connected().post(f"admin/organizations/{quote(slug, safe='')}/owner/", {"email": email})
    output.result(organization, f"{email} owns {slug}.")


@organizations_app.command("delete")
def delete(slug: Slug, yes: Yes = False) -> None:
    """Delete an empty organization."""
    delete_below("admin/organizations/", slug, yes)


def _person_row(person: dict[str, Any]) -> tuple[str, ...]:
    states = {
        "disabled": not person["is_active"],
        "administrator": person["is_administrator"],
        "sign-up limits": person.get("has_sign_up_limits"),
        "unconfirmed": not person["is_address_confirmed"],
    }
    state = ", ".join(name for name, applies in states.items() if applies) or "active"
    organizations = ", ".join(organization["slug"] for organization in person["organizations"])
    return person["email"], person["name"], state, organizations, local(person["last_signed_in_at"])


def _change(email: str, outcome: str, **changes: bool) -> None:
    client = connected()
    output.result(client.save("PATCH", _address(client, email), changes), f"{email} {outcome}.")


def _address(client: Client, email: str) -> str:
    for person in client.pages("admin/people/", q=email):
        if person["email"] == email.lower():
            return f"admin/people/{person['id']}/"
    raise errors.not_found("person", email, "List them: anywhere admin people list")
