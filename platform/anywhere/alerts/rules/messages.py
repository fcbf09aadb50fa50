"""Renders a notice as a subject, plain text, HTML or JSON. User input is never treated as markup."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from html import escape
from typing import Any

from anywhere.alerts.rules.lifecycle import RESOLVED, UNSTEADY
from anywhere.lib.times import format_time, require_time

MAX_LISTED = 20  # alerts in one message; the others are counted
SUBJECT_LENGTH = 150
OPEN_PAGE = "Open the page"
WORSE, REMINDER, TEST = "worse", "reminder", "test"


@dataclass(frozen=True)
class MessageEntry:
    """One alert in a message. Times are ISO 8601 strings, so that a message can be stored as it is."""

    alert: str
    event: str
    severity: str
    source: str
    code: str
    title: str
    detail: str
    next: str
    url: str
    cluster: str
    service: str
    package: str
    affected: tuple[str, ...]
    affected_count: int
    started_at: str
    resolved_at: str | None = None
    incident: str = ""  # id of the first notice to this receiver about the alert


@dataclass(frozen=True)
class Message:
    """One message, with an entry for each alert; `url` is the organization's alerts page.

    `ended` are the incidents whose alerts are all resolved. `before` are the (alert, code, severity) that an
    Alertmanager received earlier: it identifies an alert by these values, which can change.
    """

    organization: str
    url: str
    entries: tuple[MessageEntry, ...]
    written_at: str
    ended: tuple[str, ...] = ()
    before: tuple[tuple[str, str, str], ...] = ()


def to_json(message: Message) -> dict[str, Any]:
    """Return the message as JSON data."""
    return asdict(message)


def from_json(data: Mapping[str, Any]) -> Message:
    """Return the message built from JSON data."""
    entries = [MessageEntry(**{**entry, "affected": tuple(entry["affected"])}) for entry in data["entries"]]
    before = tuple((alert, code, severity) for alert, code, severity in data.get("before", ()))
    return Message(**{**data, "entries": tuple(entries), "ended": tuple(data["ended"]), "before": before})


def headline(entry: MessageEntry, written_at: str) -> str:
    """Return what has happened, in one line."""
    lasted = _duration(entry.started_at, entry.resolved_at or written_at)
    labels = {
        RESOLVED: f"Resolved after {lasted}: {entry.title}",
        REMINDER: f"Still open after {lasted}: {entry.title}",
        UNSTEADY: f"Flapping, it fails and recovers repeatedly: {entry.title}",
        TEST: entry.title,
    }
    return _line(labels.get(entry.event) or opened_text(entry.severity, entry.title))


def opened_text(severity: str, title: str) -> str:
    """Return the headline of an alert that is new or has become worse."""
    return f"{severity.capitalize()}: {title}"


def next_text(advice: str) -> str:
    """Return the line with the suggested action."""
    return f"What to do: {advice}"


def more_text(more: int, url: str) -> str:
    """Return the line that links to the alerts that do not fit into a message."""
    return f"And {more} more: <{url}>"


def summary_text(organization: str, unresolved: int, resolved: int) -> str:
    """Return the subject of a message about several alerts."""
    parts = [_count(unresolved, "alert"), f"{resolved} resolved" if resolved else ""]
    return f"{organization}: {', '.join(part for part in parts if part)}"


def subject(message: Message) -> str:
    """Return the subject as a single line, even if user input contains line breaks."""
    entries = message.entries
    if len(entries) == 1:
        return _cut(headline(entries[0], message.written_at))
    resolved = sum(entry.event == RESOLVED for entry in entries)
    return _cut(_line(summary_text(message.organization, len(entries) - resolved, resolved)))


def facts(entry: MessageEntry) -> list[str]:
    """Return the cause, the suggested action and the affected services, one line each."""
    more = entry.affected_count - len(entry.affected)
    affected = ", ".join(entry.affected) + (f" and {more} more" if more > 0 else "")
    lines = [entry.detail if entry.event != RESOLVED else ""]
    if entry.event != RESOLVED:
        lines += [next_text(entry.next) if entry.next else ""]
        lines += [f"Services on it: {affected}" if entry.affected else ""]
    return [_line(line) for line in lines if line]


def listed(message: Message) -> tuple[Sequence[MessageEntry], int]:
    """Return the entries to show, and how many more there are."""
    return message.entries[:MAX_LISTED], max(0, len(message.entries) - MAX_LISTED)


def plain_text(message: Message) -> str:
    """Return the text of a mail."""
    shown, more = listed(message)
    blocks = ["\n".join([headline(one, message.written_at), *facts(one), one.url]) for one in shown]
    if more:
        blocks.append(f"And {more} more.")
    if len(message.entries) > 1:
        blocks.append(f"All alerts: {message.url}")
    return "\n\n".join(blocks) + "\n"


def html(message: Message) -> str:
    """Return the HTML of a mail."""
    shown, more = listed(message)
    parts = [_html_entry(one, message.written_at) for one in shown]
    if more:
        parts.append(f"<p>And {more} more.</p>")
    parts.append(f'<p><a href="{escape(message.url)}">All alerts of {escape(_line(message.organization))}</a></p>')
    return f'<div style="font-family: sans-serif; max-width: 40em">{"".join(parts)}</div>'


def _html_entry(entry: MessageEntry, written_at: str) -> str:
    title = f'<a href="{escape(entry.url)}">{escape(headline(entry, written_at))}</a>'
    return f"<h3>{title}</h3>" + "".join(f"<p>{escape(line)}</p>" for line in facts(entry))


def document(message: Message, now: datetime) -> dict[str, Any]:
    """Return the machine-readable form of the message, which lists every alert."""
    data = to_json(message)
    return {
        "type": "alerts.test" if any(entry.event == TEST for entry in message.entries) else "alerts.changed",
        "timestamp": format_time(now, numeric_offset=True),
        "data": {"organization": data["organization"], "url": data["url"], "alerts": data["entries"]},
    }


def _duration(begin: str, end: str) -> str:
    """Return how long something took, in its largest unit."""
    seconds = max(timedelta(0), require_time(end) - require_time(begin)).total_seconds()
    for size, unit in ((86400, "day"), (3600, "hour"), (60, "minute")):
        if seconds >= size:
            return _count(int(seconds // size), unit)
    return "less than a minute"


def _count(number: int, noun: str) -> str:
    return f"{number} {noun}{'' if number == 1 else 's'}" if number else ""


def _line(text: str) -> str:
    """Return the text in one line, without control characters."""
    return " ".join("".join(char if char.isprintable() else " " for char in text).split())


def _cut(text: str) -> str:
    return text if len(text) <= SUBJECT_LENGTH else text[: SUBJECT_LENGTH - 1] + "…"
