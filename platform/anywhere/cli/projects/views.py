"""How projects, environments and previews are printed."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.environments import reference
from anywhere.cli.lib.errors import FINAL
from anywhere.cli.lib.times import local

NO_PROJECTS = "No projects yet. Create one: anywhere projects create NAME"
COMMIT_LENGTH = 12
UNWELL = ("failed", "degraded")


def place(environment: dict[str, Any]) -> str:
    """Return "namespace shop on home"."""
    return f"namespace {environment['namespace']} on {environment['cluster']['name']}"


def names(environments: Sequence[dict[str, Any]]) -> str:
    """Return "production, staging (failed)"."""
    return ", ".join(one["name"] + (f" ({one['verdict']})" if one["verdict"] in UNWELL else "") for one in environments)


def _health(row: dict[str, Any]) -> Text:
    return Text("empty", "dim") if row.get("service_count") == 0 else output.verdict({"health": row})


def _doing(operation: dict[str, Any] | None) -> str:
    """Return an operation that runs or has failed; "" for any other."""
    if not operation or operation["state"] in FINAL - {"failed"}:
        return ""
    return f"{operation['summary'] or output.operation_label(operation)}: {operation['state']}"


def print_projects(projects: Sequence[dict[str, Any]]) -> None:
    """Print one line for each project, with the health and the app of its main environment."""

    def row(project: dict[str, Any]) -> Sequence[Any]:
        known, app = project["environments"], project["app"] or {"url": "", "commit": ""}
        name = project["name"] + (" (sample)" if project["is_sample"] else "")
        return name, _health(known[0]) if known else "", names(known), app["url"], app["commit"][:COMMIT_LENGTH]

    output.listing(projects, ("NAME", "HEALTH", "ENVIRONMENTS", "URL", "COMMIT"), row, NO_PROJECTS)


def print_environments(environments: Sequence[dict[str, Any]]) -> None:
    """Print one line for each environment."""

    def row(one: dict[str, Any]) -> Sequence[Any]:
        note = _doing(one["operation"]) or (f"preview until {local(one['expires_at'])}" if one["expires_at"] else "")
        return reference(one), one["cluster"]["name"], one["namespace"], _health(one), one["service_count"], note

    empty = "No environments yet. `anywhere projects create` and `anywhere environments create` add one."
    output.listing(environments, ("NAME", "CLUSTER", "NAMESPACE", "HEALTH", "SERVICES", ""), row, empty)


def print_environment(environment: dict[str, Any]) -> None:
    """Print an environment with its services."""
    name, services = reference(environment), environment["services"]
    output.out.print(Text.assemble((name, "bold"), "  ", _health(environment), f"  {place(environment)}"))
    if doing := _doing(environment["operation"]):
        output.out.print(f"{doing}. See: anywhere operations watch {environment['operation']['id']}", soft_wrap=True)
    if environment["expires_at"]:
        output.out.print(f"This preview is removed at {local(environment['expires_at'])}.")
    shown = {one["id"]: f"{one['namespace']}/{one['name']}" if one["is_outside"] else one["name"] for one in services}
    rows = [
        (shown[one["id"]], one["package"]["title"], _health(one), ", ".join(shown[other] for other in one["bound_to"]),
         one["url"], one["commit"][:COMMIT_LENGTH], _doing(one["operation"]) or one["reason"])
        for one in services
    ]  # fmt: skip
    empty = f"No services yet. Add one: anywhere install PACKAGE NAME --environment {name}"
    output.table(("SERVICE", "PACKAGE", "HEALTH", "USES", "URL", "COMMIT", ""), rows, empty)
    for hold in environment["held"]:
        reason = f"it has its source's {', '.join(hold['credentials'])}" if hold["credentials"] else "it starts soon"
        line = f"{hold['service']} has paused {', '.join(hold['work'])}: {reason}."
        output.out.print(line, style="yellow", soft_wrap=True)
    if any(hold["credentials"] for hold in environment["held"]):
        output.out.print(how_to_start(name), soft_wrap=True)


def how_to_start(environment: str) -> str:
    """Return the two ways to start what a copy holds back."""
    return (
        f"Replace each credential: anywhere env set APP --secret NAME --environment {environment}\n"
        f"Or run with those of the source: anywhere environments accept-credentials {environment}"
    )


def print_previews(source: str, previews: dict[str, Any]) -> None:
    """Print the pull requests of an environment, and the command for each that needs permission."""
    rows = [
        (one["number"], one["title"], one["state"].replace("_", " "), one["environment"], one["commit"][:COMMIT_LENGTH],
         one["app_url"], one["problem"])
        for one in previews["results"]
    ]  # fmt: skip
    off = f"Previews are off. Turn them on: anywhere previews on {source}"
    empty = "Previews are on, and no pull request is open." if previews["enabled"] else off
    output.table(("REQUEST", "TITLE", "STATE", "ENVIRONMENT", "COMMIT", "URL", ""), rows, empty)
    for problem in dict.fromkeys(filter(None, (one["report_problem"] for one in previews["results"]))):
        output.out.print(problem, style="yellow", soft_wrap=True)
    if any(one["state"] == "ready" and not one["app_url"] for one in previews["results"]):
        output.out.print("Open one that has no URL: anywhere open APP --environment PROJECT/pr-NUMBER", soft_wrap=True)
    for one in previews["results"]:
        if one["state"] == "needs_permission":
            command = f"anywhere previews allow {source} {one['number']} --commit {one['commit']}"
            origin = "a fork" if one["is_fork"] else "a bot"
            output.out.print(
                f"{one['number']} is from {origin}. Review its changes, then run: {command}", soft_wrap=True
            )
        if one["is_held"]:
            command = f"anywhere environments show {source.partition('/')[0]}/{one['environment']}"
            output.out.print(
                f"{one['number']} has paused workloads. See why: {command}", style="yellow", soft_wrap=True
            )


def print_notes(services: Sequence[dict[str, Any]]) -> None:
    """Print what the plan of a copy says about each service."""
    for one in services:
        for note in one["notes"]:
            output.out.print(f"{one['name']}: {note}", style="yellow", soft_wrap=True)
