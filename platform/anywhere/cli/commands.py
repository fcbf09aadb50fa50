"""The table of commands. Only the one that is called is loaded: all together take longer than most requests."""

from __future__ import annotations

from importlib import import_module
from typing import Annotated

import typer
from typer.core import TyperGroup

from anywhere import __version__
from anywhere.cli import output

# A function or a group in this package; a command of a group follows that group.
COMMANDS = {
    "up": "up.up",
    "login": "auth.login",
    "logout": "auth.logout",
    "account": "auth.account",
    "api": "api.api",
    "audit": "audit.audit",
    "install": "install.install",
    "deploy": "deploy.deploy",
    "apply": "sets.apply",
    "diff": "sets.diff",
    "deployments": "deployments.app",
    "logs": "logs.logs",
    "connect": "connect.connect",
    "console": "console.console",
    "open": "pages.open_page",
    "metrics": "metrics.metrics",
    "publish": "publish.publish",
    "status": "status.status",
    "timeline": "timeline.timeline",
    "usage": "usage.usage",
    "clusters": "clusters.app",
    "shares": "shares.app",
    "approvals": "approvals.app",
    "catalog": "catalog.app",
    "repositories": "repositories.app",
    "providers": "providers.app",
    "rollouts": "rollouts.app",
    "prices": "usage.prices_app",
    "services": "services.app",
    "services connect": "connect.connect",
    "standbys": "standbys.app",
    "services move": "move.move",
    "copies": "copies.app",
    "policies": "policies.app",
    "healing": "healing.app",
    "runs": "runs.app",
    "models": "model_versions.app",
    "backups": "backups.app",
    "backups storage": "backups.storage_app",
    "stacks": "stacks.app",
    "volumes": "volumes.app",
    "alerts": "alerts.app",
    "alerts channels": "channels.app",
    "support": "support.app",
    "authentication": "sign_on.app",
    "tokens": "tokens.app",
    "service-accounts": "service_accounts.app",
    "releases": "helm_releases.app",
    "operations": "operations.app",
    "organizations": "organizations.app",
    "teams": "teams.app",
    "reset-password": "links.reset_password",
    "organizations join": "links.join",
    "admin": "administration.app",
    "admin people": "administration.people_app",
    "admin organizations": "administration.organizations_app",
    "admin mail": "mail.app",
    "admin audit": "audit.portal_audit",
}


def application(command: str = "") -> typer.Typer:
    """Return the program with this command alone, or with all if there is none of this name."""
    app = typer.Typer(
        name="anywhere", cls=TyperGroup, no_args_is_help=True, add_completion=True, pretty_exceptions_enable=False,
        help="Install and manage open-source services on your own Kubernetes clusters.",
        epilog="ANYWHERE_SERVER, ANYWHERE_TOKEN and ANYWHERE_ORGANIZATION take the place of `anywhere login`; "
        "ANYWHERE_CONFIG names the file that it writes.",
    )  # fmt: skip
    app.callback()(common)
    groups = {"": app}
    for path in [path for path in COMMANDS if path.split()[0] == command] or COMMANDS:
        group, _, name = path.rpartition(" ")
        module, attribute = COMMANDS[path].split(".")
        found = getattr(import_module(f"anywhere.cli.{module}"), attribute)
        if isinstance(found, typer.Typer):
            groups[group].add_typer(found, name=name)
            groups[path] = found
        else:
            groups[group].command(name)(found)
    return app


def _version(wanted: bool) -> None:
    if wanted:
        typer.echo(f"anywhere {__version__}")
        raise typer.Exit


def common(
    org: Annotated[str, typer.Option(help="The organization, when you are in several.")] = "",
    server: Annotated[str, typer.Option(help="The server, when not the one you signed in to.")] = "",
    json: Annotated[
        bool, typer.Option("--json", help="Print JSON, as the REST API returns it; allowed anywhere in the command.")
    ] = False,
    version: Annotated[bool, typer.Option("--version", callback=_version, is_eager=True)] = False,
) -> None:
    """Read the global options."""
    output.options.org, output.options.server = org, server
