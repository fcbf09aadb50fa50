"""Commands for administrators of the portal: who may sign up, and invitations to an organization of one's own."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local

app = typer.Typer(no_args_is_help=True)
PATH = "admin/sign-up/"


@app.command("show")
def show() -> None:
    """Show who may sign up, what prevents it, the limits and the pending invitations."""
    settings = connected().get(PATH)
    limits = [f"Limit on {limit['what']}: {limit['most']}" for limit in settings["limits"]]
    invited = [f"{link['email']} is invited until {local(link['expires_at'])}." for link in settings["invitations"]]
    output.result(settings, "\n".join([_summary(settings), *limits, *invited]))


@app.command("on")
def turn_on(
    domain: Annotated[list[str] | None, typer.Option(help="Admit only this mail domain. Repeat it for more.")] = None,
) -> None:
    """Let anybody sign up, or only people of some mail domains."""
    _change(admits="domains" if domain else "open", domains=domain or [])


@app.command("off")
def turn_off() -> None:
    """Let nobody sign up. Existing accounts and invitations stay."""
    _change(admits="off")


@app.command("catalog")
def set_catalog(
    public: Annotated[bool, typer.Option("--public/--private", help="Whether visitors can read it.")],
) -> None:
    """Set whether public packages, with their plans and prices, can be read without signing in."""
    _change(is_catalog_public=public)


@app.command("invite")
def invite(email: str) -> None:
    """Invite a person to an organization of their own, without sign-up limits. Works while sign-up is off."""
    invited = connected().post(f"{PATH}invite/", {"email": email})
    until = local(invited["expires_at"])
    output.result(invited, f"{email} is invited until {until}. If no mail arrives, pass this on:\n{invited['link']}")


@app.command("withdraw")
def withdraw(email: str) -> None:
    """Withdraw an invitation."""
    connected().post(f"{PATH}withdraw/", {"email": email})
    output.result(None, f"The invitation of {email} is withdrawn.")


def _change(**changes: Any) -> None:
    settings = connected().save("PATCH", PATH, changes)
    output.result(settings, _summary(settings))


def _summary(settings: dict[str, Any]) -> str:
    states = {"off": "off", "open": "open to anybody", "domains": f"open to {', '.join(settings['domains'])}"}
    is_suspended = settings["admits"] != "off" and settings["obstacles"]
    readers = "Anybody" if settings["is_catalog_public"] else "Only people who are signed in"
    state = "suspended" if is_suspended else states[settings["admits"]]
    obstacles = [f"Prevents sign-up: {reason}" for reason in settings["obstacles"]]
    return "\n".join([f"Sign-up is {state}. {readers} can read the catalogue.", *obstacles])
