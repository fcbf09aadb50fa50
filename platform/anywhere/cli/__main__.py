"""Entry point of the `anywhere` command."""

from __future__ import annotations

import sys
from itertools import islice
from typing import Annotated

import typer
from typer.core import TyperGroup

from anywhere import __version__
from anywhere.cli import (
    alerts,
    api,
    audit,
    auth,
    catalog,
    channels,
    clusters,
    config,
    connect,
    console,
    helm_releases,
    install,
    logs,
    metrics,
    operations,
    organizations,
    output,
    pages,
    providers,
    publish,
    repositories,
    rollouts,
    services,
    stacks,
    status,
    support,
    terminal,
    timeline,
    tokens,
    up,
    usage,
    volumes,
)
from anywhere.cli.errors import INTERRUPTED, USAGE, CliError

app = typer.Typer(
    name="anywhere", cls=TyperGroup, no_args_is_help=True, add_completion=True, pretty_exceptions_enable=False,
    help="Install and manage open-source services on your own Kubernetes clusters.",
    epilog="ANYWHERE_SERVER, ANYWHERE_TOKEN and ANYWHERE_ORGANIZATION take the place of `anywhere login`; "
    "ANYWHERE_CONFIG names the file that it writes.",
)  # fmt: skip
app.command("up")(up.up)
app.command("login")(auth.login)
app.command("logout")(auth.logout)
app.command("account")(auth.account)
app.command("api")(api.api)
app.command("audit")(audit.audit)
app.command("install")(install.install)
app.command("logs")(logs.logs)
app.command("connect")(connect.connect)
app.command("console")(console.console)
app.command("open")(pages.open_page)
app.command("metrics")(metrics.metrics)
app.command("publish")(publish.publish)
app.command("status")(status.status)
app.command("timeline")(timeline.timeline)
app.command("usage")(usage.usage)
services.app.command("connect")(connect.connect)
app.add_typer(clusters.app, name="clusters")
app.add_typer(catalog.app, name="catalog")
app.add_typer(repositories.app, name="repositories")
app.add_typer(providers.app, name="providers")
app.add_typer(rollouts.app, name="rollouts")
app.add_typer(usage.prices_app, name="prices")
app.add_typer(services.app, name="services")
app.add_typer(stacks.app, name="stacks")
app.add_typer(volumes.app, name="volumes")
app.add_typer(alerts.app, name="alerts")
alerts.app.add_typer(channels.app, name="channels")
app.add_typer(support.app, name="support")
app.add_typer(tokens.app, name="tokens")
app.add_typer(helm_releases.app, name="releases")
app.add_typer(operations.app, name="operations")
app.add_typer(organizations.app, name="organizations")


UsageFault: type[Exception] = typer.BadParameter.__mro__[1]  # raised for an invalid command line


def _version(wanted: bool) -> None:
    if wanted:
        typer.echo(f"anywhere {__version__}")
        raise typer.Exit


@app.callback()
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


def global_options_first(words: list[str]) -> list[str]:
    """Return the words with --org and --server before the command; `login` has a --server of its own."""
    first: list[str] = []
    rest: list[str] = []
    remaining = iter(words)
    for word in remaining:
        if word == "--":
            rest += [word, *remaining]
        elif word.partition("=")[0] in (("--org",) if rest[:1] == ["login"] else ("--org", "--server")):
            value = [] if "=" in word else list(islice(remaining, 1))
            (first if value or "=" in word else rest).extend([word, *value])
        else:
            rest.append(word)
    return [*first, *rest]


def main() -> None:
    """Run the command; turn every error into a message and an exit code."""
    terminal.prepare()
    given, client = connect.split_arguments(sys.argv[1:])
    output.options.json = "--json" in given
    arguments = global_options_first([word for word in given if word != "--json"])
    try:
        code = app(args=[*arguments, *client], standalone_mode=False)
        sys.exit(code if isinstance(code, int) else 0)
    except CliError as exc:
        if output.options.json:
            output.document({"error": exc.problem})
        else:
            output.problem({"title": exc.title, "detail": exc.detail, "next": exc.problem.get("next")})
        sys.exit(exc.exit_code)
    except UsageFault as exc:
        exc.show()  # type: ignore[attr-defined]
        sys.exit(USAGE)
    except (KeyboardInterrupt, typer.Abort):
        output.err.print("Stopped.")
        sys.exit(INTERRUPTED)


__all__ = ["app", "config", "main"]

if __name__ == "__main__":
    main()
