"""Commands for the previews of pull requests."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import environments, errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.environments import EnvironmentName, EnvironmentOrLinked, reference
from anywhere.cli.lib.session import connected
from anywhere.cli.projects import copy_options, views
from anywhere.cli.projects.copy_options import (
    AcceptCredentials,
    CopyCluster,
    Data,
    DataOf,
    Empty,
    KeepPlans,
    Scrubs,
    Secret,
    Secrets,
    SecretsFile,
    Shares,
    Variables,
)

app = typer.Typer(no_args_is_help=True)
NO_DATA: dict[str, Any] = {"data_of": [], "empty": [], "scrub": {}}
NAMESPACES = "A removed preview leaves an empty namespace, unless you apply: anywhere previews manifest {}"
EVENTS = (
    "“Pull requests” on GitHub, with the content type application/json; “Merge request events” on GitLab; "
    "“Pull Request” and “Pull Request Synchronized” on Gitea"
)


def _address(source: dict[str, Any]) -> str:
    return f"environments/{source['id']}/previews/"


def _save(client: Client, source: dict[str, Any], changes: dict[str, Any]) -> Any:
    """Change some settings and keep the others, which the request would otherwise reset."""
    return client.edit(
        "PUT", _address(source), lambda now: {**now["options"], "limit": now["limit"], "hours": now["hours"], **changes}
    )


@app.command("on")
def turn_on(
    source: EnvironmentOrLinked = "",
    data: Data = None,
    data_of: DataOf = None,
    empty: Empty = None,
    scrub: Scrubs = None,
    share: Shares = None,
    secrets: Secrets = None,
    env: Variables = None,
    secret: Secret = "",
    secrets_file: SecretsFile = "",
    accept_credentials: AcceptCredentials = None,
    keep_plans: KeepPlans = None,
    cluster: CopyCluster = None,
    unset: Annotated[
        list[str] | None, typer.Option(help="A variable or secret of their own that previews lose. Repeatable.")
    ] = None,
    fork_variable: Annotated[
        list[str] | None,
        typer.Option(
            metavar="[SERVICE/]NAME", help="A variable that forks and bots get; they get no other. Repeatable."
        ),
    ] = None,
    limit: Annotated[int | None, typer.Option(help="How many previews may exist; further requests wait.")] = None,
    hours: Annotated[int | None, typer.Option(help="Remove a preview this many hours after its last commit.")] = None,
    token_stdin: Annotated[
        bool, typer.Option("--token-stdin", help="Read a token that may set commit statuses from standard input.")
    ] = False,
    renew_secret: Annotated[bool, typer.Option("--renew-secret", help="Replace the webhook's secret.")] = False,
) -> None:
    """Copy an environment for each pull request, and print the webhook for the git host.

    Settings that are not named stay as they are. An empty --data-of, --empty, --scrub, --share, --fork-variable or
    --cluster resets that setting.
    """
    if token_stdin and secret:
        detail = "Standard input has either the token or a secret. Use --secrets-file, or run the command twice."
        raise errors.CliError("Too many inputs", detail, errors.USAGE)
    client = connected()
    changes = copy_options.given(
        scrub, share=share, data=data, data_of=data_of, empty=empty, secrets=secrets, keep_plans=keep_plans,
        accept_credentials=accept_credentials, fork_variables=fork_variable, cluster=cluster, limit=limit, hours=hours,
        token=files.read_password() if token_stdin else None,
    )  # fmt: skip
    changes |= copy_options.own_variables(env, secret, secrets_file)
    if unset:
        changes["variables"] = dict.fromkeys(unset) | changes.get("variables", {})
    found = environments.named(client, source)
    state = _save(client, found, (NO_DATA if data is False else {}) | changes | {"enabled": True})
    if not output.options.json:  # before the secret, which may need an approval of its own
        output.out.print(f"Previews of {reference(found)} are on. {_settings(state)}", soft_wrap=True)
        own = {variable["name"]: "stored" for variable in state["variables"]}  # a plan needs only their names
        copy = {**state["options"], "variables": own, "name": f"pr-{found['id'][:8]}", "dry_run": True}
        services = client.post(f"environments/{found['id']}/copy/", copy)["services"]
        views.print_notes(services)
        if any(service["held"] for service in services):
            output.out.print(copy_options.OWN_KEYS, soft_wrap=True)
    state |= client.post(f"{_address(found)}secret/", {"renew": renew_secret})
    webhook = f"URL: {state['webhook_url']}\nSecret: {state['secret']}\nEvents: {EVENTS}"
    output.result(state, f"Add this webhook to the repository.\n{webhook}\n{NAMESPACES.format(reference(found))}")


def _settings(state: dict[str, Any]) -> str:
    options = state["options"]
    gets = [
        *(f"{name} with its data" for name in options["data_of"]),
        "with data" if options["data"] else "otherwise empty" if options["data_of"] else "without data",
        *(f"{name} empty" for name in options["empty"]),
        *(f"{name} scrubbed" for name in options["scrub"]),
        *(f"{name} shared" for name in options["share"]),
        "with secrets" if options["secrets"] else "without secrets",
        *(["with the source's credentials accepted"] if options["accept_credentials"] else []),
        *(f"with their own {variable['name']}" for variable in state["variables"]),
        "with the same plans" if options["keep_plans"] else "with the smallest plans",
    ]
    forks = f"Forks and bots get {', '.join(state['fork_variables']) or 'no variables'}."
    return f"At most {state['limit']}, each for {state['hours']} h after its last commit: {', '.join(gets)}. {forks}"


@app.command("off")
def turn_off(source: EnvironmentOrLinked = "") -> None:
    """Turn previews off, and remove those that exist with their data. The settings are kept."""
    client = connected()
    found = environments.named(client, source)
    state = _save(client, found, {"enabled": False})
    names = ", ".join(one["environment"] for one in state["results"] if one["environment"])
    output.result(state, f"Previews of {reference(found)} are off." + (f" Being removed: {names}." if names else ""))


@app.command("list")
def list_previews(source: EnvironmentOrLinked = "") -> None:
    """List the pull requests with their previews."""
    client = connected()
    found = environments.named(client, source)
    state = client.get(_address(found))
    if output.options.json:
        output.document(state["results"])
        return
    views.print_previews(reference(found), state)
    if state["enabled"]:
        output.out.print(_settings(state), style="dim", soft_wrap=True)


@app.command("manifest")
def manifest(source: EnvironmentOrLinked = "") -> None:
    """Print, for kubectl apply, the permission to delete the namespaces of removed previews and copies."""
    client = connected()
    text = client.get(_address(environments.named(client, source)))["namespace_manifest"]
    output.result({"manifest": text}, text)


@app.command("allow")
def allow(
    source: EnvironmentName,
    number: Annotated[int, typer.Argument(help="The number of the pull request.")],
    commit: Annotated[str, typer.Option(help="The commit that you have reviewed, or a prefix of it.")],
    trusted: Annotated[bool, typer.Option("--trusted", help="Give it the secrets and data of other previews.")] = False,
) -> None:
    """Let one commit of a pull request from a fork or a bot run.

    Unless it is trusted, it gets no data, and only the variables that were chosen for forks.
    """
    client = connected()
    found = environments.named(client, source)
    state = client.get(_address(found))
    requests = [one for one in state["results"] if one["number"] == number]
    if not requests:
        raise errors.not_found("pull request", str(number), f"See them: anywhere previews list {reference(found)}")
    # Apps of several repositories may each have a request of this number.
    request = next((one for one in requests if one["commit"].startswith(commit)), requests[0])
    allowed = client.post(f"previews/{request['id']}/allow/", {"commit": commit, "trusted": trusted})
    chosen = ", ".join(state["fork_variables"])
    gets = f"without its data, and with {f'only the variables {chosen}' if chosen else 'none of its variables'}"
    gets = "with its secrets and data" if trusted else gets
    output.result(allowed, f"Request {number} gets a preview of {reference(found)}, {gets}.")
