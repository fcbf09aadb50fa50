"""Commands with which a customer lets the provider manage a service, limits that, and ends it."""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import errors, output
from anywhere.cli.lib.client import Client, package_address
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.management import (
    Json,
    limits_text,
    print_actions,
    print_field,
    print_messages,
    target_text,
    terms_text,
    window_text,
)
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.times import local
from anywhere.cli.services.updates import window_of

app = typer.Typer(no_args_is_help=True)
MinReplicas = Annotated[int | None, typer.Option(min=0, help="It may scale in to this many replicas. 0: not at all.")]
MaxReplicas = Annotated[int | None, typer.Option(min=0, help="It may scale out to this many replicas. 0: not at all.")]
MaxVolume = Annotated[int | None, typer.Option(min=0, help="It may expand each volume to this size. 0: not at all.")]
Plans = Annotated[str | None, typer.Option(help="It may change to these plans, such as standard,large. Empty: none.")]
Window = Annotated[
    str | None, typer.Option(help='The maintenance window, such as "sat,sun 02:00-05:00 Europe/Berlin". Empty: none.')
]


@app.command("start")
def start(
    name: ServiceName,
    min_replicas: MinReplicas = None,
    max_replicas: MaxReplicas = None,
    max_volume_gib: MaxVolume = None,
    plans: Plans = None,
    window: Window = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Let the provider manage a service. To read first what that grants, run `show`."""
    limits = _limits(plans, window, min_replicas=min_replicas, max_replicas=max_replicas, max_volume_gib=max_volume_gib)
    client = connected()
    address = _address(client.service(name, cluster, namespace))
    current = client.get(address)
    if not current["grant"]:
        _print_consent(current["offer"], name)
    _print_grant(name, client.post(address, limits))


@app.command("limit")
def limit(
    name: ServiceName,
    min_replicas: MinReplicas = None,
    max_replicas: MaxReplicas = None,
    max_volume_gib: MaxVolume = None,
    plans: Plans = None,
    window: Window = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Set how far, and when, the provider may change a service. Anything omitted stays unchanged."""
    limits = _limits(plans, window, min_replicas=min_replicas, max_replicas=max_replicas, max_volume_gib=max_volume_gib)
    if not limits:
        raise errors.nothing_to_change("--min-replicas, --max-replicas, --max-volume-gib, --plans or --window")

    def if_managed(current: Json) -> Json:
        if not current["grant"]:  # the same request would start it
            raise errors.not_managed(name, output.here())
        return limits

    client = connected()
    _print_grant(name, client.edit("POST", _address(client.service(name, cluster, namespace)), if_managed))


@app.command("show")
def show(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Show the limits, incidents and actions of a managed service, or else what its provider offers."""
    client = connected()
    management = client.get(_address(client.service(name, cluster, namespace)))
    offer, grant = management["offer"], management["grant"]
    if output.options.json:
        output.document(management)
    elif grant:
        _print_grant(name, management)
        for incident in grant["incidents"]:
            period = f"{local(incident['started_at'])} until {local(incident['recovered_at']) or 'now'}"
            heading = f"\nIncident, {incident['state']}: {incident['cause']} ({period})"
            output.out.print(Text(heading, "bold"), soft_wrap=True)
            print_messages(incident["updates"][::-1])
        print_actions(grant["actions"])
    elif offer["is_offered"]:
        output.out.print(f"You manage {name} yourself.\n{terms_text(offer)}", soft_wrap=True)
        output.out.print(f"To agree: anywhere services management start {name}{output.here()}", soft_wrap=True)
    else:
        output.out.print(f"You manage {name} yourself. {offer['provider_name']} does not offer to.", soft_wrap=True)


@app.command("end")
def end(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """End the provider's management at once, and stop its operations. The service keeps running."""
    client = connected()
    service = client.service(name, cluster, namespace)
    client.call("DELETE", _address(service))
    output.result(None, f"You manage {name} yourself. Its alerts go only to you.")


def print_package_consent(client: Client, package: str) -> None:
    """Print what a managed install of `provider/name` grants; raise CliError if that is not offered."""
    _print_consent(client.get(f"{package_address(package)}management/"), package)


def print_summary(client: Client, service: Json) -> None:
    """Print the lines that `services show` has for a managed service."""
    with suppress(errors.CliError):  # an older portal has no managed services
        management = client.get(_address(service))
        if grant := management["grant"]:
            command = f"anywhere services management show {service['name']}{output.here()}"
            print_field("Managed by", f"{management['offer']['provider_name']}: {command}")
            for incident in grant["incidents"]:
                if incident["state"] in ("open", "acknowledged"):
                    print_field("Incident", Text(f"{incident['state']}: {incident['cause']}", "yellow"))
            _print_note(grant)


def _address(service: Json) -> str:
    return f"services/{service['id']}/management/"


def _limits(plans: str | None, window: str | None, **sizes: int | None) -> dict[str, Any]:
    limits: dict[str, Any] = {name: size or None for name, size in sizes.items() if size is not None}
    if plans is not None:
        limits["plans"] = plans.replace(",", " ").split()
    if window is not None:
        limits["window"] = window_of(window) if window else None
    return limits


def _print_consent(offer: Json, subject: str) -> None:
    if not offer["is_offered"]:
        raise errors.management_not_offered(subject, offer["provider_name"])
    output.err.print(terms_text(offer), soft_wrap=True)


def _print_grant(name: str, management: Json) -> None:
    grant = management["grant"]
    output.result(management, f"{management['offer']['provider_name']} manages {name}.")
    if not output.options.json:
        print_field("Granted", " by ".join(filter(None, (local(grant["since"]), grant["granted_by"]))))
        print_field("Target", target_text(grant))
        print_field("Limits", limits_text(grant["limits"]))
        print_field("Window", window_text(grant["limits"]["window"]) or "that of automatic updates, or else any time")
        _print_note(grant)


def _print_note(grant: Json) -> None:
    if grant["note"]:
        print_field("Note", Text(grant["note"], "yellow"))
