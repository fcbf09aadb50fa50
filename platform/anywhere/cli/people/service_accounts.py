"""Commands for service accounts, their tokens and their CI jobs."""

from __future__ import annotations

import re
from typing import Annotated, Any

import typer

from anywhere.cli.catalog.providers import GITHUB
from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local

app = typer.Typer(no_args_is_help=True)
MINUTES = {"m": 1, "h": 60, "d": 24 * 60}
SCOPES = ("read", "operate", "deploy", "credentials")

Account = Annotated[str, typer.Argument(help="The name of the service account.")]
Scopes = Annotated[list[str], typer.Option(help=f"One of {', '.join(SCOPES)}. Repeatable.")]
OnlyCluster = Annotated[str, typer.Option(help="Limit it to this cluster.")]
OnlyNamespace = Annotated[str, typer.Option(help="Limit it to this namespace.")]


def _find(client: Client, name: str) -> Any:
    return client.named("service account", f"{client.org}service-accounts/", name)


def _rights(client: Client, scopes: list[str], cluster: str, namespace: str) -> dict[str, Any]:
    if not set(scopes) <= set(SCOPES):
        raise typer.BadParameter(f"Use one of {', '.join(SCOPES)}; repeat it for several.", param_hint="--scope")
    rights = {"scopes": scopes, "cluster": cluster and client.cluster(cluster)["id"], "namespace": namespace}
    return {key: value for key, value in rights.items() if value}


@app.command("list")
def list_accounts() -> None:
    """List the service accounts of the organization."""
    client = connected()
    output.listing(
        client.pages(f"{client.org}service-accounts/"),
        ("NAME", "TOKENS", "CI JOBS"),
        lambda account: (account["name"], str(len(account["tokens"])), str(len(account["jobs"]))),
        "No service accounts yet. Create one: anywhere service-accounts create NAME",
    )


@app.command("show")
def show(account: Account) -> None:
    """List the tokens and CI jobs of a service account."""
    client = connected()
    document = _find(client, account)
    if output.options.json:
        output.document(document)
        return
    clusters = {None: "any"} | {row["id"]: row["name"] for row in client.pages(f"{client.org}clusters/")}
    rows = [
        (row["id"], row.get("name") or f"{row['workflow']} on {row['branch'] or 'any branch'}",
         ", ".join(row["scopes"]), clusters.get(row["cluster"], "removed"), row["namespace"] or "any",
         local(row["last_used_at"]), local(row.get("expires_at")))
        for row in document["tokens"] + document["jobs"]
    ]  # fmt: skip
    columns = ("ID", "TOKEN OR JOB", "SCOPES", "CLUSTER", "NAMESPACE", "LAST USED", "EXPIRES")
    output.table(columns, rows, f"{account} has no token and no CI job.")


@app.command("create")
def create(account: Account) -> None:
    """Create a service account. It can do nothing until it has a token or a CI job."""
    client = connected()
    created = client.post(f"{client.org}service-accounts/", {"name": account})
    output.result(created, f"Created {account}. Next: anywhere service-accounts token {account} NAME --scope read")


@app.command("delete")
def delete(
    account: Account, yes: Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")] = False
) -> None:
    """Delete a service account with its tokens and CI jobs. Its services stay."""
    client = connected()
    path = f"service-accounts/{_find(client, account)['id']}/"
    if not yes:
        output.confirm(f"Delete {account}", "Its tokens stop working, and its running operations stop.")
    client.call("DELETE", path)
    output.result(None, f"Deleted {account}.")


@app.command("token")
def create_token(
    account: Account,
    name: Annotated[str, typer.Argument(help="What the token is for.")],
    scope: Scopes,
    cluster: OnlyCluster = "",
    namespace: OnlyNamespace = "",
    expires: Annotated[str, typer.Option(help="Its lifetime, such as 15m, 12h or 30d; at most a year.")] = "90d",
) -> None:
    """Create a token, and print it alone on standard output; it is shown only this once."""
    match = re.fullmatch(r"([0-9]{1,6})([mhd])", expires)
    minutes = int(match[1]) * MINUTES[match[2]] if match else 0
    if not 0 < minutes <= 366 * MINUTES["d"]:
        raise typer.BadParameter("Use a lifetime from 1m to 366d, such as 12h.", param_hint="--expires")
    client = connected()
    body = {"name": name, "expires_in_minutes": minutes} | _rights(client, scope, cluster, namespace)
    created = client.post(f"service-accounts/{_find(client, account)['id']}/tokens/", body)
    output.result(created, created["token"])


@app.command("trust")
def trust(
    account: Account,
    repository: Annotated[str, typer.Option(help="The id of the repository: gh api repos/OWNER/NAME --jq .id")],
    workflow: Annotated[str, typer.Option(help="The file of the workflow, such as .github/workflows/deploy.yml.")],
    scope: Scopes,
    branch: Annotated[str, typer.Option(help='The branch that it runs on; "" for any.')] = "main",
    environment: Annotated[str, typer.Option(help="The environment in which the job has to run.")] = "",
    issuer: Annotated[str, typer.Option(help="The OIDC issuer of the job's token; for GitLab, its URL.")] = GITHUB,
    cluster: OnlyCluster = "",
    namespace: OnlyNamespace = "",
) -> None:
    """Let a CI job act as the service account without a stored secret."""
    client = connected()
    body = _rights(client, scope, cluster, namespace)
    body.update(issuer=issuer, repository_id=repository, workflow=workflow, branch=branch, environment=environment)
    job = client.post(f"service-accounts/{_find(client, account)['id']}/jobs/", body)
    login = f"anywhere login --server {client.config.server} --service-account {client.config.organization}/{account}"
    output.result(job, f"{workflow} may act as {account}. In it: {login}")


@app.command("revoke")
def revoke(
    account: Account, name: Annotated[str, typer.Argument(help="A token's name, a job's workflow, or an id.")]
) -> None:
    """Revoke a token, or a CI job with the tokens of its runs."""
    client = connected()
    document = _find(client, account)
    kinds = {
        row["id"]: kind
        for kind in ("tokens", "jobs")
        for row in document[kind]
        if name in (row["id"], row.get("name"), row.get("workflow"))
    }
    if not kinds:
        raise errors.not_found("token or job", name, f"List them: anywhere service-accounts show {account}")
    if len(kinds) > 1:
        raise errors.ambiguous("token or job", list(kinds), "Specify its ID.")
    id_, kind = kinds.popitem()
    client.call("DELETE", f"service-accounts/{document['id']}/{kind}/{id_}/")
    output.result(None, f"Revoked {name}.")
