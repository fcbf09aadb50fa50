"""Commands for providers, under whose names organizations publish packages."""

from __future__ import annotations

from typing import Annotated

import typer

from anywhere.cli.catalog import statements
from anywhere.cli.lib import output
from anywhere.cli.lib.session import connected

Provider = Annotated[str, typer.Argument(help="The short name of the provider.")]

app = typer.Typer(no_args_is_help=True)
app.command("customers")(statements.customers)


@app.command("list")
def list_providers() -> None:
    """List the providers of your organizations."""
    found = connected().pages("providers/")
    if output.options.json:
        output.document(found)
        return
    rows = [(one["slug"], one["name"], one["organization"]) for one in found]
    output.table(("PROVIDER", "NAME", "ORGANIZATION"), rows, "No providers yet. Create one: anywhere providers create")


@app.command("create")
def create(
    provider: Annotated[str, typer.Argument(help="Its short name: packages are called PROVIDER/PACKAGE.")],
    name: Annotated[str, typer.Option(help="The display name; the short name by default.")] = "",
) -> None:
    """Create a provider for your organization, of which you have to be an owner."""
    client = connected()
    organization = client.org.strip("/").rpartition("/")[2]
    body = {"organization": organization, "slug": provider, "name": name or provider}
    made = client.post("providers/", body)
    output.result(made, f"Created {made['slug']}. Publish with: anywhere publish CHART --provider {made['slug']}")


GITHUB = "https://token.actions.githubusercontent.com"


@app.command("jobs")
def list_jobs(provider: Provider) -> None:
    """List the trusted publishers of a provider: CI jobs that publish without a stored secret."""
    found = connected().pages(f"providers/{provider}/jobs/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (one["id"], _system(one["issuer"]), one["repository_id"], one["workflow"], one["environment"],
         output.age(one["last_used_at"]))
        for one in found
    ]  # fmt: skip
    columns = ("ID", "CI", "REPOSITORY", "WORKFLOW", "ENVIRONMENT", "LAST USED")
    output.table(columns, rows, "No trusted publishers yet. Add one: anywhere providers trust")


def _system(issuer: str) -> str:
    return "GitHub" if issuer == GITHUB else issuer


@app.command("trust")
def trust(
    provider: Provider,
    repository: Annotated[str, typer.Option(help="The id of the repository: gh api repos/OWNER/NAME --jq .id")],
    workflow: Annotated[str, typer.Option(help="The file of the workflow, such as .github/workflows/publish.yml.")],
    environment: Annotated[str, typer.Option(help="The environment in which the job has to run.")] = "",
    issuer: Annotated[str, typer.Option(help="The OIDC issuer of the job's token; for GitLab, its URL.")] = GITHUB,
) -> None:
    """Add a trusted publisher: a CI job that publishes in your name. It signs in with its OIDC token."""
    body = {"issuer": issuer, "repository_id": repository, "workflow": workflow, "environment": environment}
    made = connected().post(f"providers/{provider}/jobs/", body)
    output.result(made, f"{workflow} may publish for {provider}. In it: anywhere publish CHART --provider {provider}")


@app.command("distrust")
def distrust(provider: Provider, job: Annotated[str, typer.Argument(help="The id, as listed.")]) -> None:
    """Remove a trusted publisher, with immediate effect."""
    connected().call("DELETE", f"providers/{provider}/jobs/{job}/")
    output.result({"id": job}, f"The job may no longer publish for {provider}.")
