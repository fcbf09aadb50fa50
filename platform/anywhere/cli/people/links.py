"""Commands that use a one-time link. It is a secret, so they ask for it instead of taking it as an argument."""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from typing import Annotated

import typer

from anywhere.cli.lib import config, errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected


def join(name: Annotated[str, typer.Option(help="Your name, for a new account.")] = "") -> None:
    """Accept an invitation by its link. Asks for the link and a new account's password, or reads them as two lines."""
    answers = _link_and_password()
    client, secret = _portal_of(next(answers))
    invitation = client.post("auth/invitation/inspect/", {"secret": secret})
    body, then = {"secret": secret}, f"Sign in: anywhere login --server {client.config.server}"
    if not invitation["has_account"]:
        body |= {"name": name, "password": next(answers)}
    elif (saved := config.load()).server.rstrip("/") == client.config.server:  # no other server gets the token
        client, then = Client(saved), f"Use it: anywhere --org {invitation['organization']['slug']} …"
    joined = client.post("auth/invitation/accept/", body)
    output.result(joined, f"{invitation['email']} is {joined['role']} of {joined['name']}. {then}")


def reset_password(
    email: Annotated[str, typer.Option(help="Send a link to this email address instead.")] = "",
) -> None:
    """Choose a new password. Asks for a reset link and the password, or reads them as two lines."""
    if email:
        response = connected().post("auth/password-reset/", {"email": email})
        if not response["can_mail"]:
            raise errors.no_reset_mail()
        output.result(response, f"If {email} has an account with a password, a link was sent to it.")
        return
    answers = _link_and_password()
    client, secret = _portal_of(next(answers))
    client.post("auth/password-reset/confirm/", {"secret": secret, "new_password": next(answers)})
    output.result(None, f"The password is changed. Sign in: anywhere login --server {client.config.server}")


def sign_up(
    email: Annotated[str, typer.Option(help="Send a link to this email address.")] = "",
    organization_name: Annotated[str, typer.Option(help="The name of your new organization.")] = "My organization",
    name: Annotated[str, typer.Option(help="Your name.")] = "",
) -> None:
    """Create an account. Start with --email; without it, asks for the link and a password, or reads two lines."""
    if email:
        connected().post("auth/sign-up/", {"email": email})
        output.result(None, f"An email was sent to {email}. Open its link, or give it to: anywhere sign-up")
        return
    answers = _link_and_password()
    client, secret = _portal_of(next(answers))
    address = client.post("auth/sign-up/inspect/", {"secret": secret})["email"]
    body = {"secret": secret, "name": name, "organization": organization_name, "password": next(answers)}
    created = client.post("auth/sign-up/complete/", body)
    output.result(created, f"{address} owns {created['slug']}. Sign in: anywhere login --server {client.config.server}")


def _link_and_password() -> Iterator[str]:
    if sys.stdin.isatty():
        yield typer.prompt("Link", hide_input=True, err=True)
        yield typer.prompt("New password", hide_input=True, confirmation_prompt=True, err=True)
    else:
        yield from [*files.read("-", "The link cannot be read").splitlines(), "", ""]


def _portal_of(link: str) -> tuple[Client, str]:
    """Return an anonymous client for the link's portal, and the link's secret."""
    parts = re.fullmatch(r"(https?://(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?)/[\w-]+#(\S+)", link.strip())
    if not parts:
        raise errors.invalid_link()
    return Client(config.Config(server=parts[1])), parts[2]
