"""Commands for the portal's mail server."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import files, output
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
MAIL = "admin/mail/"
PORTS = {"tls": 465, "off": 25}


@app.command("show")
def show() -> None:
    """Show the mail server."""
    _print(connected().get(MAIL))


@app.command("set")
def set_server(
    host: str,
    sender: Annotated[str, typer.Option(help="The address that mail comes from.")],
    security: Annotated[str, typer.Option(help="starttls, tls or off.")] = "starttls",
    port: Annotated[int | None, typer.Option(help="By default 587, 465 or 25, following --security.")] = None,
    username: Annotated[str, typer.Option(help="If the server needs one; the password is asked for.")] = "",
    password_stdin: Annotated[
        bool, typer.Option("--password-stdin", help="Read the password from standard input.")
    ] = False,
) -> None:
    """Set the mail server."""
    port = PORTS.get(security, 587) if port is None else port
    server = {"host": host, "port": port, "security": security, "username": username, "sender": sender}
    if password_stdin:
        server["password"] = files.read_password()
    elif username:
        server["password"] = typer.prompt("Password", hide_input=True, err=True)
    _print(connected().save("PUT", MAIL, server, fields_of=lambda mail: mail["server"] or {}))


@app.command("test")
def send_test(to: Annotated[str, typer.Option(metavar="EMAIL", help="The recipient, if not you.")] = "") -> None:
    """Send a test mail."""
    connected().post(f"{MAIL}test/", {"to": to} if to else {})
    output.result(None, "The mail server accepted the test mail.")


@app.command("remove")
def remove() -> None:
    """Remove the mail server."""
    connected().call("DELETE", MAIL)
    output.result(None, "The portal sends no mail.")


def _print(mail: dict[str, Any]) -> None:
    if mail["server"]:
        origin = " ANYWHERE_EMAIL_URL sets this." if mail["is_from_environment"] else ""
        sentence = "Mail is sent from {sender} through {host}:{port}, security {security}.".format(**mail["server"])
        output.result(mail, sentence + origin)
    else:
        output.result(mail, "No mail server is set. Set one: anywhere admin mail set HOST --sender ADDRESS")
