"""What both a provider and its customer print about management and support."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import output
from anywhere.cli.lib.times import local

Json = Mapping[str, Any]
Message = Annotated[str, typer.Argument(help="Your message.")]


def availability_text(measured: dict[str, Any]) -> str:
    """Return "99.95 % in the last 30 days: observed for 12 d, down for 9 min"."""
    if measured["percent"] is None:
        return "not measured yet"
    observed, down = (output.duration(timedelta(seconds=measured[f"{part}_seconds"])) for part in ("observed", "down"))
    downtime = f"down for {down}" if measured["down_seconds"] else "never down"
    return f"{measured['percent']:g} % in the last {measured['days']} days: observed for {observed}, {downtime}"


def print_field(label: str, value: str | Text) -> None:
    """Print one labelled line, aligned with those of `services show`."""
    output.out.print(Text.assemble(label.ljust(15), value), soft_wrap=True)


def print_messages(messages: Sequence[Json]) -> None:
    """Print support messages or an incident's updates. The text is indented, so it cannot pass for another's."""
    for message in messages:
        heading = "  ".join(filter(None, (local(message["at"]), message.get("by"), message.get("kind"))))
        output.out.print(Text(f"\n{heading}", "bold"))
        for line in message["text"].splitlines():
            output.out.print(f"  {line}", soft_wrap=True)


def terms_text(offer: Json) -> str:
    """Return what a customer grants by accepting an offer, and the provider's availability targets."""
    lines = [f"When {offer['provider_name']} manages {', '.join(offer['packages'])}:"]
    lines += [f"  - {line}" for line in offer["consent"]]
    targets = offer["availability_targets"]
    for plan, percent in sorted(targets.items(), reverse=True):
        plans = f"the plan {plan}" if plan != "*" else "other plans" if len(targets) > 1 else "all plans"
        lines.append(f"Availability target of {plans}: {percent:g} %")
    return "\n".join(lines)


def target_text(grant: Json) -> str:
    """Return the availability target that a customer has accepted."""
    return "none" if grant["availability_target"] is None else f"{grant['availability_target']:g} % available"


def limits_text(limits: Json) -> str:
    """Return how far the provider may resize a service."""
    allowed = {
        "scale in to {}": limits["min_replicas"],
        "scale out to {}": limits["max_replicas"],
        "expand volumes to {} GiB": limits["max_volume_gib"],
        "change the plan to {}": " or ".join(limits["plans"]),
    }
    return "; ".join(text.format(limit) for text, limit in allowed.items() if limit) or "no resizing"


def window_text(window: Json | None) -> str:
    """Return a maintenance window as --window takes it; "" for none."""
    return f"{','.join(window['days'])} {window['from']}-{window['to']} {window['time_zone']}" if window else ""


def outcome_text(action: Json) -> str:
    """Return the state of a provider's action, with the cause of its failure."""
    return ": ".join(filter(None, (action["state"], action["cause"])))


def print_actions(actions: Sequence[Json]) -> None:
    """Print what a provider has done, after an empty line."""
    rows = [(local(row["at"]), row["by"], row["summary"], outcome_text(row), row["reason"]) for row in actions]
    output.out.print()
    output.table(("REQUESTED", "BY", "ACTION", "STATE", "REASON"), rows, "The provider has taken no action yet.")
