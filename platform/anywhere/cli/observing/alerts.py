"""Commands for alerts, mutes and the quiet hours of channels."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from typing import Annotated, Any
from urllib.parse import urlencode

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import clusters, services
from anywhere.cli.lib.errors import NOT_FOUND, USAGE, CliError
from anywhere.cli.lib.session import connected, fill_time_zone
from anywhere.cli.lib.times import length, local, moment
from anywhere.cli.observing import channels
from anywhere.lib.times import format_time

app = typer.Typer()

SEVERITIES = {"critical": "red", "warning": "yellow", "info": "dim"}
Service = Annotated[str, typer.Option(help="Filter by service, by name or ID.", autocompletion=services)]
Cluster = Annotated[str, typer.Option(help="Filter by cluster, by name or ID.", autocompletion=clusters)]
SeverityOption = Annotated[list[str] | None, typer.Option(help="Only critical, warning or info alerts. Repeatable.")]


All = Annotated[bool, typer.Option("--all", help="Include resolved alerts.")]


@app.callback(invoke_without_command=True)
def alerts(context: typer.Context, all_: All = False) -> None:
    """List the open alerts, unless a command follows."""
    if not context.invoked_subcommand:
        list_alerts(all_)


@app.command("list")
def list_alerts(all_: All = False) -> None:
    """List the open alerts."""
    client = connected()
    path = f"{client.org}alerts/"
    # The history may be long: its newest page is enough.
    found = client.get(path, limit=200)["results"] if all_ else client.pages(path, state="open")
    if output.options.json:
        output.document(found)
        return
    rows = [
        (a["id"], Text(a["severity"], SEVERITIES.get(a["severity"], "")), _where(a), output.age(a["started_at"]),
         _state(a), _source(a), a["title"], f"{a['detail']}{_metrics(client, a)}")
        for a in found
    ]  # fmt: skip
    output.table(("ID", "SEVERITY", "RESOURCE", "AGE", "STATE", "SOURCE", "ALERT", ""), rows, "No alerts.")


def _where(alert: dict[str, Any]) -> str:
    """Return the name of an alert's service, or else of its cluster."""
    return str((alert["service"] or alert["cluster"] or {"name": ""})["name"])


def _source(alert: dict[str, Any]) -> str:
    """Return where an alert comes from."""
    return "package rule" if alert["source"] == "package" else str(alert["source"])


def _metrics(client: Client, alert: dict[str, Any]) -> str:
    """Return a link to the service's metrics around the start of the alert; "" when there are none."""
    part = alert.get("metrics")
    if not part or not alert["service"]:
        return ""
    place = f"{client.config.server}/o/{client.config.organization}/services/{alert['service']['id']}"
    return f" Metrics: {place}/metrics?{urlencode(part)}"


def _state(alert: dict[str, Any]) -> str:
    if alert["state"] == "resolved":
        return "resolved"
    remarks = ["acknowledged"] if alert["acknowledged_at"] else []
    remarks += ["flapping"] if alert.get("unsteady") else []
    remarks += [f"muted until {local(alert['muted_until'])}"] if alert["muted_until"] else []
    return ", ".join(remarks) or "open"


@app.command("ack")
def acknowledge(
    alert_id: Annotated[str, typer.Argument(metavar="ID", help="The alert, as `anywhere alerts` lists it.")],
    undo: Annotated[bool, typer.Option("--undo", help="Unacknowledge it: reminders are sent again.")] = False,
) -> None:
    """Acknowledge an alert: others see who is working on it, and reminders stop."""
    alert = connected().post(f"alerts/{alert_id}/acknowledge/", {"acknowledged": not undo})
    output.result(alert, f"{alert['title']}: {'no longer acknowledged' if undo else 'acknowledged'}")


@app.command("mute")
def mute(
    service: Service = "",
    cluster: Cluster = "",
    package: Annotated[str, typer.Option(help="Filter by package.")] = "",
    severity: SeverityOption = None,
    everything: Annotated[bool, typer.Option("--everything", help="All alerts of the organization.")] = False,
    duration: Annotated[str, typer.Option("--for", help="How long: 30m, 8h or 2d; 90d at most.")] = "1h",
    until: Annotated[str, typer.Option(help="An end time instead, such as 2030-01-31T08:00 in local time.")] = "",
    reason: Annotated[str, typer.Option(help="The reason; others see it.")] = "",
) -> None:
    """Mute alerts: they are still listed, but no notifications are sent until the mute ends."""
    if not (service or cluster or package or severity or everything):
        raise CliError("Nothing to mute", "Specify --service, --cluster, --package, --severity or --everything.", USAGE)
    end = _end(duration, until)
    client = connected()
    body: dict[str, Any] = {
        "until": format_time(end, numeric_offset=True),
        "reason": reason,
        "package": package,
        "severity": severity or [],
    }
    if cluster:
        body["cluster"] = client.cluster(cluster)["id"]
    if service:
        body["service"] = client.service(service, body.get("cluster", ""))["id"]
    made = client.post(f"{client.org}mutes/", body)
    output.result(made, f"Muted until {local(made['until'])}. End it: anywhere alerts unmute {made['id']}")


def _end(duration: str, until: str) -> datetime:
    """Return when a mute ends; a time without a zone is local time."""
    if until:
        return moment(until)
    given = length(duration)
    if given is None:
        raise CliError("Invalid duration", f"{duration}: write it as 30m, 8h or 2d.", USAGE)
    return datetime.now(UTC) + given


@app.command("mutes")
def mutes() -> None:
    """List the mutes that have not ended."""
    client = connected()
    found = client.pages(f"{client.org}mutes/")
    if output.options.json:
        output.document(found)
        return
    rows = [(m["id"], _muted(client, m), local(m["until"]), m["created_by"], m["reason"]) for m in found]
    output.table(("ID", "MUTED", "UNTIL", "BY", "REASON"), rows, "Nothing is muted.")


def _muted(client: Client, found: dict[str, Any]) -> str:
    """Describe what a mute matches by name; a deleted service or cluster is shown by its id."""
    parts = [", ".join(found["severity"]), found["package"]]
    parts += [_name(client, f"{noun}s/{found[noun]}/", found[noun]) for noun in ("service", "cluster") if found[noun]]
    return " · ".join(filter(None, parts)) or "everything"


def _name(client: Client, path: str, id_: str) -> str:
    try:
        return str(client.get(path)["name"])
    except CliError as exc:
        if exc.exit_code != NOT_FOUND:
            raise
        return id_


@app.command("unmute")
def unmute(
    mute_id: Annotated[str, typer.Argument(metavar="ID", help="The mute, as `anywhere alerts mutes` lists it.")],
) -> None:
    """End a mute now."""
    connected().call("DELETE", f"mutes/{mute_id}/")
    output.result(None, "Notifications are sent again.")


@app.command("quiet")
def quiet(
    channel: Annotated[str, typer.Argument(help="The channel, by name or ID.")],
    hours: Annotated[str, typer.Argument(help="The time range, such as 22:00-07:00; or off.")],
    time_zone: Annotated[str, typer.Option(help="A fixed time zone, such as Europe/Berlin.")] = "",
    person: Annotated[str, typer.Option(help="The member whose time zone they follow; you by default.")] = "",
) -> None:
    """Set the quiet hours of a channel: only critical alerts are sent then, the others afterwards."""
    wanted = None if hours == "off" else _parse_quiet_hours(hours, time_zone, person)
    client = connected()
    if wanted and not (time_zone or person) and not fill_time_zone(client, client.get("account/")):
        raise errors.time_zone_unknown()
    found = channels.find(client, channel)
    changed = client.save("PATCH", f"channels/{found['id']}/", {"quiet_hours": wanted})
    output.result(changed, f"Quiet hours of {changed['name']}: {channels.quiet_hours(changed)}")


def _parse_quiet_hours(hours: str, time_zone: str, person: str) -> dict[str, str]:
    """Parse quiet hours into the API's format."""
    given = re.fullmatch(r"(\d\d:\d\d)-(\d\d:\d\d)", hours)
    if given is None:
        raise errors.no_quiet_hours(hours)
    if time_zone and person:
        raise typer.BadParameter("Specify --time-zone or --person, not both.")
    whose = {"time_zone": time_zone} if time_zone else {"person": person} if person else {}
    return {"from": given[1], "to": given[2], **whose}
