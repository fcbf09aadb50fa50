"""Commands for the environments of a project."""

from __future__ import annotations

from typing import Annotated, Any

import typer

from anywhere.cli.lib import completion, environments, errors, output
from anywhere.cli.lib.environments import EnvironmentName, EnvironmentOrLinked, reference
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, Wait, WaitForEnd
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
NewNamespace = Annotated[str, typer.Option(help="Its namespace; by default PROJECT-NAME.")]
DryRun = Annotated[bool, typer.Option("--dry-run", help="Only show the plan.")]


@app.command("list")
def list_environments(
    project: Annotated[str, typer.Argument(help="The project; by default the linked one, or else all.")] = "",
) -> None:
    """List the environments."""
    client = connected()
    is_one = project or environments.choice(client)
    projects = [environments.project(client, project)] if is_one else client.pages(f"{client.org}projects/")
    views.print_environments([one for each in projects for one in each["environments"]])


@app.command("show")
def show(name: EnvironmentOrLinked = "") -> None:
    """Show an environment with its services and what each of them uses."""
    client = connected()
    found = client.get(f"environments/{environments.named(client, name)['id']}/")
    (output.document if output.options.json else views.print_environment)(found)


@app.command("create")
def create(
    name: Annotated[str, typer.Argument(help="PROJECT/NAME; in a linked folder, NAME is enough.")],
    cluster: Annotated[
        str, typer.Option(help="By default that of the main environment.", autocompletion=completion.clusters)
    ] = "",
    namespace: NewNamespace = "",
) -> None:
    """Add an environment without copying one. The services that the namespace has already belong to it."""
    client = connected()
    owner, _, name = name.rpartition("/")
    project = environments.project(client, owner)
    cluster = cluster or next((one["cluster"]["id"] for one in project["environments"]), "")
    body = {"name": name, "cluster": cluster or client.only_cluster()["id"], "namespace": namespace}
    made = client.post(f"projects/{project['id']}/environments/", body)
    output.result(made, f"Created {reference(made)}: {views.place(made)}.")


@app.command("copy")
def copy(
    source: EnvironmentName,
    name: Annotated[str, typer.Argument(help="The name of the new environment.")],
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
    namespace: NewNamespace = "",
    dry_run: DryRun = False,
    wait: Wait = False,
    timeout: Timeout = 4 * 3600,
) -> int:
    """Copy an environment, with smaller plans, new passwords and its own URLs."""
    client = connected()
    body = copy_options.given(
        scrub, share=share, data=data, data_of=data_of, empty=empty, secrets=secrets, keep_plans=keep_plans,
        accept_credentials=accept_credentials, cluster=cluster,
    )  # fmt: skip
    body |= copy_options.own_variables(env, secret, secrets_file)
    original = environments.named(client, source)
    project = original["project"]["name"]
    name = name.removeprefix(f"{project}/")
    body |= {"name": name, "namespace": namespace, "dry_run": dry_run}
    plan = client.post(f"environments/{original['id']}/copy/", body)
    if not output.options.json:
        output.out.print(f"{reference(original)} → {project}/{name}, in the namespace {plan['namespace']}")
        _print_copies(plan["services"])
        if any(service["held"] for service in plan["services"]):
            output.out.print(
                copy_options.OWN_KEYS if dry_run else views.how_to_start(f"{project}/{name}"), soft_wrap=True
            )
    elif dry_run:
        output.document(plan)
    if dry_run:
        return errors.DONE
    done = f"{project}/{name} is ready. See it: anywhere status {project}/{name}"
    return output.follow(client, plan["operation"], wait, timeout, done)


def _print_copies(services: list[dict[str, Any]]) -> None:
    rows = [
        (one["name"], one["package"], " → ".join(dict.fromkeys(filter(None, (one["source_plan"], one["plan"])))),
         "from its backup" if one["has_data"] else "none", one["url"])
        for one in services
    ]  # fmt: skip
    output.table(("SERVICE", "PACKAGE", "PLAN", "DATA", "URL"), rows, "There is no service to copy.")
    views.print_notes(services)


@app.command("accept-credentials")
def accept_credentials(name: EnvironmentName, wait: Wait = False, timeout: Timeout = 3600) -> int:
    """Start the workers and release commands that are paused in a copy, with the credentials of its source."""
    client = connected()
    found = environments.named(client, name)
    operation = client.post(f"environments/{found['id']}/accept-credentials/", {})
    return output.follow(client, operation, wait, timeout, f"{reference(found)} has nothing paused any more.")


@app.command("promote")
def promote(
    source: EnvironmentOrLinked = "",
    to: Annotated[
        str, typer.Option(metavar="ENVIRONMENT", help="The environment that gets the images; by default the main one.")
    ] = "",
    dry_run: DryRun = False,
    wait: Wait = False,
    timeout: Timeout = 3600,
) -> int:
    """Deploy the exact images that run in one environment to the apps of the same names in another."""
    client = connected()
    tested = environments.named(client, source)
    project = tested["project"]["name"]
    body = {"to": to.removeprefix(f"{project}/"), "dry_run": dry_run}
    plan = client.post(f"environments/{tested['id']}/promote/", body)
    target = f"{project}/{plan['to']}"
    if not output.options.json:
        output.out.print(f"{reference(tested)} → {target}")
        for one in plan["apps"]:
            change = "unchanged" if one["before"] == one["after"] else f"{one['before']} → {one['after']}"
            commit = f"{one['commit'][: views.COMMIT_LENGTH]} {one['message']}".strip()
            output.out.print(f"  {one['name']}: {change}  {commit}".rstrip(), soft_wrap=True)
    if plan["operation"]:
        return output.follow(client, plan["operation"], wait, timeout, f"{target} runs these images.")
    output.result(plan, "Nothing was changed." if dry_run else f"{target} runs these images already.")
    return errors.DONE


@app.command("set-cluster")
def set_cluster(name: EnvironmentName, cluster: completion.ClusterName) -> None:
    """Change the cluster of an environment. Its services are not moved: run `services move` for each first."""
    client = connected()
    found = client.call("PUT", f"environments/{environments.named(client, name)['id']}/", {"cluster": cluster})
    services = output.count(found["service_count"], "service")
    output.result(found, f"{reference(found)} is the {views.place(found)}, with {services}.")


@app.command("remove")
def remove(
    name: EnvironmentName,
    confirm: Annotated[str, typer.Option(help="The environment's name, to confirm that its data is deleted.")] = "",
    wait: WaitForEnd = False,
    timeout: Timeout = 3600,
) -> int:
    """Uninstall the services of an environment, delete their data permanently, and delete the environment."""
    client = connected()
    found = environments.named(client, name)
    address = f"environments/{found['id']}/"
    if confirm not in (found["name"], reference(found)):
        services = [one["name"] for one in client.get(address)["services"] if not one["is_outside"]]
        raise errors.removal_unconfirmed(reference(found), services)
    environments.announce(found)
    operation = client.post(f"{address}remove/", {"confirm": found["name"]})
    return output.follow(client, operation, wait, timeout, f"{reference(found)} is removed.")


@app.command("delete", hidden=True)
@app.command("forget")
def forget(name: EnvironmentName) -> None:
    """Remove an environment from its project. Its services keep running."""
    client = connected()
    found = environments.named(client, name)
    client.call("DELETE", f"environments/{found['id']}/")
    output.result(
        found, f"{reference(found)} is removed from its project. Its services keep running in the {views.place(found)}."
    )
