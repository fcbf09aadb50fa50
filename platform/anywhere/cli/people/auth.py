"""Signing in and out, and the account."""

from __future__ import annotations

import socket
import time
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import config, errors, files, output, run_token
from anywhere.cli.lib.browser import open_in_browser
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import CliError
from anywhere.cli.lib.session import connected

REQUIREMENTS = {
    "second_factor": ("a second factor", "Add one in the browser under Account, Security."),
    "sso": ("single sign-on", "Open the organization in the browser."),
}


def login(
    server: Annotated[str, typer.Option(help="The portal, such as https://anywhere.example.org; else the last.")] = "",
    email: Annotated[str, typer.Option(help="Sign in with this address and a password instead.")] = "",
    password_stdin: Annotated[
        bool,
        typer.Option("--password-stdin", help="Read the password, and on a second line any code, from standard input."),
    ] = False,
    service_account: Annotated[
        str, typer.Option(help="In a trusted CI job: act as ORGANIZATION/NAME for 15 minutes.")
    ] = "",
    browser: Annotated[bool, typer.Option(help="Open the link in a browser, if there is one.")] = True,
) -> None:
    """Sign in through a browser on this or any other machine; a token is saved for later commands."""
    server = server or output.options.server or config.load().server
    if not server:
        raise typer.BadParameter("Give the address of the portal.", param_hint="--server")
    if not server.startswith(("http://", "https://")):
        raise errors.invalid_address(server)
    if (password_stdin and not email) or (email and service_account):
        raise typer.BadParameter("It goes with a password, and not with --service-account.", param_hint="--email")
    fresh = config.Config(server=server.rstrip("/"))
    name = f"anywhere on {socket.gethostname()}"[:80]
    if service_account:
        answer = _token_for_job(Client(fresh), service_account)
    elif email:
        answer = _token_for_password(Client(fresh), name, email, password_stdin)
    else:
        answer = _token_from_browser(Client(fresh), name, browser)
    fresh.token = answer.pop("token")
    me = Client(fresh).get("account/")
    fresh.organization = output.options.org or _organization(me)
    config.save(fresh)
    output.result(
        {**answer, "server": fresh.server, "organization": fresh.organization},
        f"Signed in to {fresh.server} as {service_account or me['email']}; "
        f"organization {fresh.organization or 'none'}.",
    )
    _warn_of_requirements(me, fresh.organization)


def _warn_of_requirements(me: dict[str, Any], slug: str) -> None:
    for need in (need for one in me["organizations"] if one["slug"] == slug for need in one.get("needs", ())):
        what, remedy = REQUIREMENTS.get(need, (need, "Open the organization in the browser."))
        text = f"Warning: {slug} requires {what}, which this token lacks. {remedy} Then run: anywhere login"
        output.err.print(Text(text, "yellow"), soft_wrap=True)


def _token_for_password(client: Client, name: str, email: str, password_stdin: bool) -> Any:
    if password_stdin:
        password, code, *_ = [*files.read("-", "The password cannot be read").splitlines(), "", ""]
    else:
        password, code = typer.prompt("Password", hide_input=True), ""
    if not password:
        raise errors.password_missing()
    body = {"email": email, "password": password, "name": name}
    try:
        return client.post("auth/tokens/", body)
    except CliError as refused:
        if refused.problem.get("code") != "auth.second_factor_needed" or (password_stdin and not code):
            raise
    code = code or typer.prompt("Code of your authenticator app, or a recovery code", hide_input=True)
    return client.post("auth/tokens/", body | {"code": code})


def _token_for_job(client: Client, service_account: str) -> Any:
    if not (token := run_token.of_this_run(client)):
        raise errors.not_in_ci()
    return client.post("auth/job/", {"service_account": service_account, "token": token})


def _token_from_browser(client: Client, name: str, opens_browser: bool) -> Any:
    """Wait until the person approves; the portal refuses once they deny or the code expires."""
    try:
        begun = client.post("auth/device/", {"name": name})
    except CliError as refused:
        raise errors.no_browser_login() if refused.exit_code == errors.NOT_FOUND else refused from None
    url = f"{begun['verification_uri']}#{begun['user_code']}"
    output.err.print(f"Open this link in any browser, and check that it shows the code {begun['user_code']}:")
    output.err.print(url, soft_wrap=True)
    if opens_browser and url.startswith(("http://", "https://")):
        open_in_browser(url)
    client.retry_until = time.monotonic() + begun["expires_in"]
    while not (answer := client.post("auth/device/token/", {"device_code": begun["device_code"]})):
        time.sleep(begun["interval"])
    return answer


def _organization(me: dict[str, Any]) -> str:
    """Return the organization the user last worked in; "" when they belong to none."""
    first = me["organizations"][0]["slug"] if me["organizations"] else ""
    return me.get("organization") or first  # older portals omit this field


def account(
    name: Annotated[str | None, typer.Option(help="Change your name.")] = None,
    time_zone: Annotated[str | None, typer.Option(help="Change your time zone, such as Europe/Berlin.")] = None,
) -> None:
    """Show or change your name and time zone."""
    client = connected()
    changes = {field: value for field, value in (("name", name), ("time_zone", time_zone)) if value is not None}
    me = client.save("PATCH", "account/", changes) if changes else client.get("account/")
    person = f"{me['name']} ({me['email']})" if me["name"] else me["email"]
    organization = client.config.organization or ", ".join(one["slug"] for one in me["organizations"]) or "none"
    output.result(
        me,
        f"Signed in to {client.config.server} as {person}; organization {organization}; "
        f"time zone {me['time_zone'] or 'not set'}.",
    )


def whoami() -> None:
    """Show the signed-in account, its server and its organization."""
    account()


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
