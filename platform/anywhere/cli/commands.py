"""The table of commands. Only the one that is called is loaded: all together take longer than most requests."""

from __future__ import annotations

from importlib import import_module
from typing import Annotated

import typer
from typer.core import TyperGroup

from anywhere import __version__
from anywhere.cli.lib import output

# A function or a group in this package; a command of a group follows that group.
COMMANDS = {
    "up": "portal.up.up",
    "login": "people.auth.login",
    "logout": "people.auth.logout",
    "account": "people.auth.account",
    "api": "api.api",
    "audit": "people.audit.audit",
    "install": "services.install.install",
    "deploy": "apps.deploy.deploy",
    "apply": "services.sets.apply",
    "diff": "services.sets.diff",
    "deployments": "apps.deployments.app",
    "logs": "observing.logs.logs",
    "connect": "connecting.connect.connect",
    "console": "connecting.console.console",
    "open": "connecting.pages.open_page",
    "metrics": "observing.metrics.metrics",
    "publish": "catalog.publish.publish",
    "status": "portal.status.status",
    "timeline": "observing.timeline.timeline",
    "usage": "services.usage.usage",
    "clusters": "clusters.clusters.app",
    "shares": "clusters.shares.app",
    "approvals": "people.approvals.app",
    "catalog": "catalog.catalog.app",
    "repositories": "catalog.repositories.app",
    "providers": "catalog.providers.app",
    "rollouts": "catalog.rollouts.app",
    "prices": "services.usage.prices_app",
    "services": "services.services.app",
    "services connect": "connecting.connect.connect",
    "standbys": "data.standbys.app",
    "services move": "data.move.move",
    "copies": "services.copies.app",
    "policies": "services.policies.app",
    "healing": "services.healing.app",
    "runs": "apps.runs.app",
    "models": "apps.model_versions.app",
    "backups": "data.backups.app",
    "backups storage": "data.backups.storage_app",
    "stacks": "services.stacks.app",
    "volumes": "data.volumes.app",
    "alerts": "observing.alerts.app",
    "alerts channels": "observing.channels.app",
    "support": "services.support.app",
    "authentication": "people.sign_on.app",
    "tokens": "people.tokens.app",
    "service-accounts": "people.service_accounts.app",
    "releases": "clusters.helm_releases.app",
    "operations": "observing.operations.app",
    "organizations": "people.organizations.app",
    "teams": "people.teams.app",
    "reset-password": "people.links.reset_password",
    "organizations join": "people.links.join",
    "admin": "portal.administration.app",
    "admin people": "portal.administration.people_app",
    "admin organizations": "portal.administration.organizations_app",
    "admin mail": "portal.mail.app",
    "admin audit": "people.audit.portal_audit",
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
        module, attribute = COMMANDS[path].rsplit(".", 1)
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
