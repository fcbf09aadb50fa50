"""Commands for publishers that roll a version out in stages."""

from __future__ import annotations

import re
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output, times
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import PackageName
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
Version = Annotated[str, typer.Argument(help="The version.")]
ACTIVE = ("running", "paused")
OFFERED_TO_ALL = "offered to everybody"
STOP_TEXTS = {"failures": "stopped by failures", "withdrawn": "ended, as the version is not listed any more"}


@app.command("start")
def start(
    package: PackageName,
    version: Version,
    stages: Annotated[str, typer.Option(help="Percent of the services that have an older version.")] = "5,25,100",
    watch: Annotated[str, typer.Option(help="How long each service and stage is watched, such as 30m or 8h.")] = "30m",
    failures: Annotated[int, typer.Option(help="The number of failures that stops the rollout.")] = 3,
    broken_first: Annotated[
        bool, typer.Option("--broken-first", help="Upgrade failed and degraded services before the others.")
    ] = False,
) -> None:
    """Roll out a version to services in stages. The rollout stops automatically when upgrades fail."""
    length = times.length(watch)
    if length is None:
        raise errors.no_length(watch)
    if not re.fullmatch(r"[0-9]{1,3}(,[0-9]{1,3})*", stages):
        raise errors.no_stages(stages)
    client = connected()
    body: dict[str, Any] = {"package": package, "version": version, "stages": [int(one) for one in stages.split(",")]}
    body |= {"watch_minutes": round(length.total_seconds() / 60), "max_failures": failures}
    body |= {"broken_first": True} if broken_first else {}
    _show(client.post(f"providers/{_provider(client, package)}/rollouts/", body))


def _provider(client: Client, package: str) -> str:
    return str(package.rpartition("/")[0] or client.package(package)["provider"]["slug"])


def _newest(client: Client, package: str) -> dict[str, Any]:
    """Return the newest rollout of a package."""
    name = package.rpartition("/")[2]
    found: list[dict[str, Any]] = client.pages(f"providers/{_provider(client, package)}/rollouts/")
    for rollout in found:
        if rollout["package"] == name:
            return rollout
    raise errors.not_found("rollout", package, f"Start one: anywhere rollouts start {package} VERSION")


def _show(rollout: dict[str, Any]) -> None:
    """Print a rollout's progress and the causes of failed upgrades."""
    if output.options.json:
        output.document(rollout)
        return
    output.out.print(Text(f"{rollout['title']} {rollout['version']}: {state_text(rollout)}"), soft_wrap=True)
    if rollout.get("broken_first"):
        output.out.print("Failed and degraded services are upgraded first.")
    shown = [f"{number} {state}" for state, number in rollout["services"].items() if number]
    output.out.print(f"Of {rollout['total']} services: {', '.join(shown) or 'none reached yet'}.")
    for cause in rollout["causes"]:
        output.out.print(Text(f"  {cause['count']} {cause['state']}: {cause['title']}"), soft_wrap=True)


def state_text(rollout: dict[str, Any]) -> str:
    """Return the state of a rollout in words."""
    if rollout["state"] in ACTIVE:
        return stage_text(rollout["state"], rollout["stages"][rollout["stage"]])
    if rollout["state"] != "done":
        return STOP_TEXTS.get(rollout["stop_reason"], "stopped")
    if rollout["stop_reason"]:
        return f"{OFFERED_TO_ALL}; catching up was {STOP_TEXTS.get(rollout['stop_reason'], 'stopped')}"
    return f"{OFFERED_TO_ALL}; skipped services catch up" if rollout.get("is_catching_up") else OFFERED_TO_ALL


def stage_text(state: str, percent: int) -> str:
    """Describe the progress of an active rollout."""
    return f"{state}, offered to {percent} %"


@app.command("list")
def list_rollouts(provider: Annotated[str, typer.Argument(help="The provider.")]) -> None:
    """List the rollouts of a provider's packages, newest first."""
    found = connected().pages(f"providers/{provider}/rollouts/")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (one["package"], one["version"], state_text(one), one["services"]["works"], one["services"]["failed"],
         one["total"], output.age(one["created_at"]))
        for one in found
    ]  # fmt: skip
    columns = ("PACKAGE", "VERSION", "STATE", "SUCCEEDED", "FAILED", "SERVICES", "AGE")
    output.table(columns, rows, "No version was rolled out yet.")


@app.command("show")
def show(package: PackageName) -> None:
    """Show the progress of a package's newest rollout."""
    _show(_newest(connected(), package))


def _post_action(package: str, verb: str) -> None:
    client = connected()
    _show(client.post(f"rollouts/{_newest(client, package)['id']}/{verb}/"))


@app.command("pause")
def pause(package: PackageName) -> None:
    """Stop offering the version until the rollout is resumed. Upgrades in progress still finish."""
    _post_action(package, "pause")


@app.command("continue")
def continue_rollout(package: PackageName) -> None:
    """Resume a paused rollout, with the same services."""
    _post_action(package, "continue")


@app.command("everybody")
def everybody(package: PackageName) -> None:
    """Offer the version to all services now. Failures still stop it."""
    _post_action(package, "everybody")


@app.command("stop")
def stop(package: PackageName) -> None:
    """End the rollout: nobody is offered the version any more."""
    _post_action(package, "stop")
