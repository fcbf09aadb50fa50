"""What the command prints: tables and progress for people, the API's own JSON with --json."""

from __future__ import annotations

import json
import os
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

import typer
from rich.console import Group
from rich.live import Live
from rich.measure import Measurement
from rich.table import Table
from rich.text import Text

from anywhere.cli.lib import errors, terminal
from anywhere.cli.lib.errors import DONE, FAILED, FINAL, INTERRUPTED
from anywhere.cli.lib.terminal import TextConsole
from anywhere.lib.times import parse_time

if TYPE_CHECKING:  # the list of commands needs no HTTP client
    from anywhere.cli.lib.client import Client

APPLYING = ("install", "change", "scale", "autoscale", "rollback", "retry")  # the kinds that apply a desired state
PLACE_SECONDS = 3.0
FETCH_SECONDS = 300
ONE_LINE = 100_000  # width without a terminal: piped output is read line by line
out = TextConsole(width=None if sys.stdout.isatty() else ONE_LINE)
err = TextConsole(stderr=True, width=None if sys.stderr.isatty() else ONE_LINE)

MARKS = {
    "done": ("✓", "green"), "running": ("●", "cyan"), "failed": ("✗", "red"), "cancelled": ("■", "yellow"),
    "skipped": ("–", "dim"), "pending": ("·", "dim"),
}  # fmt: skip
VERDICTS = {
    "healthy": ("● healthy", "green"), "progressing": ("◌ progressing", "cyan"), "degraded": ("▲ degraded", "yellow"),
    "failed": ("✗ failed", "red"), "suspended": ("■ suspended", "blue"), "unknown": ("? unknown", "dim"),
}  # fmt: skip


@dataclass
class GlobalOptions:
    """The global command-line options."""

    json: bool = False
    org: str = ""
    server: str = ""
    project: str = ""
    environment: str = ""
    acts_on: str = ""  # PROJECT/ENVIRONMENT, once the options, the variables or the link have led to one


options = GlobalOptions()


def here() -> str:
    """Return the option that a suggested command needs to act on the environment that this one has named, or ""."""
    return f" --environment {options.acts_on}" if options.acts_on and (options.project or options.environment) else ""


def document(data: Any) -> None:
    """Print JSON, escaping non-ASCII characters when standard output is not Unicode."""
    text = json.dumps(data, indent=2, ensure_ascii=not terminal.knows_all_characters())
    sys.stdout.write(terminal.CONTROLS.sub(lambda found: f"\\u{ord(found[0]):04x}", text) + "\n")


def file(text: str) -> None:
    """Print the content of a file: unchanged into a pipe or a file, without control characters on a terminal."""
    sys.stdout.write(terminal.harmless(text) if sys.stdout.isatty() else text)
    flush()


def flush() -> None:
    """Flush standard output: a program that reads it may be waiting."""
    sys.stdout.flush()


def result(data: Any, sentence: str) -> None:
    """Print a command's result: a sentence, or the data with --json."""
    if options.json:
        document(data)
    else:
        out.print(sentence, soft_wrap=True)


def confirm(title: str, danger: str) -> None:
    """Ask the user to confirm something dangerous; raise CliError unless they do."""
    if options.json or not sys.stdin.isatty():
        raise errors.confirmation_needed(title, danger)
    err.print(Text(danger, "yellow"))
    if not typer.confirm(terminal.harmless(f"{title}?"), err=True):
        raise errors.not_confirmed()


def table(columns: Sequence[str], rows: Iterable[Sequence[Any]], empty: str) -> None:
    """Print a table, or a sentence when there is nothing to show."""
    rows = list(rows)
    if not rows:
        out.print(empty)
        return
    shown = Table(box=None, pad_edge=False, header_style="bold")
    for number, column in enumerate(columns):
        shown.add_column(column, overflow="fold", no_wrap=number == 0)  # the first one is what people copy
    for row in rows:
        shown.add_row(*map(_cell, row))
    if out.is_terminal:
        out.print(shown)
        return
    width = Measurement.get(out, out.options.update(max_width=100_000), shown).maximum
    TextConsole(width=width).print(shown)  # when piped, one row per line, for grep and awk


def _cell(value: Any) -> Text:
    """Return a table's cell; control characters are replaced here, where that counts towards the column's width."""
    style = value.style if isinstance(value, Text) else ""
    return Text(terminal.harmless("" if value is None else str(value)), style)


def listing(found: Sequence[Any], columns: Sequence[str], row: Callable[[Any], Sequence[Any]], empty: str) -> None:
    """Print a list as a table with one `row` for each entry, or as it is with --json."""
    if options.json:
        document(found)
    else:
        table(columns, map(row, found), empty)


RETRIES = {
    "grant": "--wait", "adopt": "--adopt", "recreate_jobs": "--recreate-jobs", "skip_hooks": "--skip-hooks",
    "hook_timeout": "--hook-timeout SECONDS", "skip_backup": "--skip-backup",
}  # fmt: skip
# The order of next steps: what removes the cause, Retry, Roll back, any other, and last what gives something up.
FIRST_STEPS = ("grant", "ask", "adopt", "recreate_jobs", "hook_timeout", "retry", "rollback")
LAST_STEPS = ("skip_hooks", "skip_backup", "uninstall", "uninstall_without_hooks")


def verdict(service: dict[str, Any]) -> Text:
    """Return the verdict with its shape and colour."""
    label, style = VERDICTS.get(service["health"]["verdict"], ("?", "dim"))
    if service.get("state") == "present" and not service.get("installed", True):
        label = f"{label[0]} not installed"
    return Text(label, style)


def age(text: str | None) -> str:
    """Return how long ago a moment was: "12 s", "5 min", "3 h", "2 d"."""
    since = parse_time(text)
    if since is None:
        return ""
    return duration(datetime.now(UTC) - since)


def count(number: int, word: str) -> str:
    """Return "1 package" or "3 packages"."""
    return f"{number} {word}" if number == 1 else f"{number} {word}s"


def duration(length: timedelta) -> str:
    """Return a length of time in one unit: "12 s", "5 min", "3 h", "2 d"."""
    seconds = length.total_seconds()
    for limit, unit, name in ((120, 1, "s"), (7200, 60, "min"), (172800, 3600, "h")):
        if seconds < limit:
            return f"{max(int(seconds // unit), 0)} {name}"
    return f"{int(seconds // 86400)} d"


def problem(error: dict[str, Any], service: str = "", *, can_reapply: bool = False) -> None:
    """Print an error, its cause and next steps, with their commands where they are about a `service`.

    `can_reapply` says that the error is of its desired state, which is what Retry and Roll back apply.
    """
    if options.json:
        return
    title = str(error.get("title", ""))
    err.print(Text(title, "bold red"))
    if detail := str(error.get("detail") or "").removeprefix(f"{title}.").strip():
        err.print(Text(detail))
    cause = error.get("cause") or {}
    if cause.get("message") and cause["message"] not in str(error.get("detail", "")):
        err.print(Text(f"{cause.get('kind', '')} {cause.get('name', '')}: {cause['message']}", "dim"))
    for line in cause.get("log_tail") or []:
        err.print(Text(f"  | {line}", "dim"))
    if error.get("kept"):
        err.print(Text(str(error["kept"])))
    actions = error.get("next") or []
    for action in sorted(actions, key=_rank) if service else actions:
        text = ": ".join(filter(None, (action.get("title") or action.get("action"), action.get("detail"))))
        err.print(Text("→ Run the command again." if action.get("action") == "repeat" else f"→ {text}"))
        if action.get("action") == "force":
            err.print(Text("  Run the command again with --force.", "dim"))
        if action.get("manifest"):
            out.print(Text(str(action["manifest"])), soft_wrap=True)  # alone on stdout, to be piped to kubectl
        if service and (command := _command_of(action, service, can_reapply)):
            err.print(Text(f"  anywhere {command}"), soft_wrap=True)


def _rank(action: dict[str, Any]) -> int:
    order = (*FIRST_STEPS, None, *LAST_STEPS)
    return order.index(action.get("action") if action.get("action") in order else None)


def _command_of(action: dict[str, Any], service: str, can_reapply: bool) -> str:
    """Return the command that takes a next step; "" if it has none."""
    kind = action.get("action")
    if kind in RETRIES:
        return f"services retry {service}{here()} {RETRIES[kind]}"
    if kind == "retry" and can_reapply:
        return f"services retry {service}{here()}"
    if kind == "rollback" and (can_reapply or action.get("revision")):
        return f"rollback {service} {action.get('revision') or ''}".strip() + here()
    return ""


TITLES = {  # of the kinds whose own words do not say it
    "apply_set": "apply", "register": "connect", "make_public": "set the public address of",
    "rollback": "roll back", "preflight": "check", "upgrade_check": "check the upgrade of", "start_run": "run",
    "stop_run": "stop the run of", "deploy_environment": "deploy to", "copy_environment": "create the copy",
    "delete_database": "delete a database of", "rotate": "rotate the password of",
    "create_topic": "create a topic in", "change_topic": "change a topic of", "delete_topic": "delete a topic of",
    "restore_topic": "restore a topic of", "reset_offsets": "reset offsets in",
    "drill": "run a test restore of", "furnish_sample": "create", "remove_sample": "remove",
}  # fmt: skip


def operation_title(operation: dict[str, Any]) -> str:
    """Return what an operation does: its kind in words, or for a procedure the name that the package gives it."""
    kind = str(operation["kind"])
    summary = operation.get("summary") if kind == "procedure" else ""
    return f"“{summary}”" if summary else TITLES.get(kind, kind.replace("_", " "))


def operation_label(operation: dict[str, Any]) -> str:
    """Return the title for a place where no subject follows it."""
    return operation_title(operation).removesuffix(" of").removesuffix(" to")


def headline(operation: dict[str, Any]) -> str:
    """Return an operation's title, subject and state as one line."""
    name = operation["subject"]["name"]
    what = f"{operation_title(operation)} {name}" if name else operation["summary"] or operation_label(operation)
    return f"{what[:1].upper()}{what[1:]}: {operation_state(operation)}"


def operation_state(operation: dict[str, Any]) -> str:
    """Return an operation's state, with its place while it is queued."""
    place = operation.get("queue_position")
    return f"queued, place {place}" if place and operation["state"] == "queued" else str(operation["state"])


def _mark(step: dict[str, Any]) -> tuple[str, str]:
    has_warned = step["state"] in ("done", "skipped") and step["detail"].startswith("Warning: ")
    return ("▲", "yellow") if has_warned else MARKS.get(step["state"], ("·", "dim"))


def _step_detail(step: dict[str, Any], operation: dict[str, Any]) -> str:
    """Return a step's detail, unless the operation's error, which is printed next, says the same."""
    return "" if step["detail"] == (operation.get("error") or {}).get("title") else str(step["detail"])


def progress_lines(operation: dict[str, Any]) -> Group:
    """Return the steps and workloads of an operation as lines."""
    lines = [Text(headline(operation), "bold")]
    for step in operation["steps"]:
        mark, style = _mark(step)
        line = Text.assemble((f"  {mark} ", style), step["title"])
        if seconds := _seconds(step):
            line.append(f"  {seconds}", "dim")
        if detail := _step_detail(step, operation):
            line.append(f"  {detail}", "dim")
        lines.append(line)
    if operation["state"] not in FINAL:
        for row in operation["workloads"]:
            text = f"      {row['kind']} {row['name']}  {row['ready']} of {row['desired']} ready"
            lines.append(Text(text + (f"  {row['detail']}" if row.get("detail") else ""), "dim"))
    return Group(*lines)


def warning(event: dict[str, Any]) -> Text | None:
    """Return the line of an event that is a warning; None for other events."""
    is_warning = event["event"] == "log" and event["level"] == "warning"
    return Text(f"Warning: {event['message']}", "yellow") if is_warning else None


def _seconds(step: dict[str, Any]) -> str:
    start, end = parse_time(step["started_at"]), parse_time(step["finished_at"])
    return f"{(end - start).total_seconds():.1f} s" if start and end else ""


@contextmanager
def _shown(operation: dict[str, Any]) -> Any:
    """Show the operation live on a terminal; otherwise print a line when each step ends."""
    if options.json:
        yield lambda event: None
    elif err.is_terminal:
        with Live(progress_lines(operation), console=err, refresh_per_second=8) as live:
            yield lambda event: live.update(progress_lines(operation))
            live.update(progress_lines(operation))
    else:
        ended_steps: list[dict[str, Any]] = []

        def print_steps() -> None:
            while ended_steps:
                err.print(_plain_step(ended_steps.pop(0), operation))

        def line(event: dict[str, Any]) -> None:
            if event["event"] == "step":
                state = event["data"].get("state")
                ended_steps.extend([event["data"]] if state in ("done", "failed", "cancelled", "skipped") else [])
                # A failed step waits until the operation continues or has ended: its error may say the same.
                if state in ("running", "done") or all(step["state"] != "failed" for step in ended_steps):
                    print_steps()
            elif event["event"] == "place" and operation["queue_position"]:
                err.print(Text(headline(operation)))

        try:
            yield line
        finally:
            print_steps()


@contextmanager
def _place_shown(client: Client, operation: dict[str, Any], show: Callable[[dict[str, Any]], None]) -> Iterator[None]:
    """Ask for the place of a queued operation beside its stream, which has no events until it starts."""
    over = threading.Event()

    def ask() -> None:
        shown = None
        with suppress(errors.CliError):  # the stream reports it
            while not over.wait(PLACE_SECONDS) and operation["state"] == "queued":
                place = client.operation(operation["id"]).get("queue_position")
                if place != shown and not over.is_set():
                    operation["queue_position"] = shown = place
                    show({"event": "place"})

    if not options.json:
        threading.Thread(target=ask, daemon=True).start()
    try:
        yield
    finally:
        over.set()


def _plain_step(step: dict[str, Any], operation: dict[str, Any]) -> Text:
    mark, style = _mark(step)
    return Text.assemble((mark, style), f" {step['title']} {_seconds(step)} {_step_detail(step, operation)}".rstrip())


def watch(
    client: Client, operation: dict[str, Any], timeout: float, on_step: Callable[[dict[str, Any]], None] | None = None
) -> dict[str, Any]:
    """Show an operation's progress and return it once it has ended; raise CliError on timeout."""
    until = time.monotonic() + timeout
    try:
        with _shown(operation) as show, _place_shown(client, operation, show):
            manifest = _ask_for_manifest(operation["steps"], "")
            for event in client.events(operation["id"], until):
                if event["event"] == "step":
                    operation["state"] = "running" if operation["state"] == "queued" else operation["state"]
                    _update_step(operation["steps"], event["data"])
                    manifest = _ask_for_manifest(operation["steps"], manifest)
                elif event["event"] == "workload":
                    operation["workloads"] = event["data"]["workloads"]
                elif event["event"] in ("state", "done"):
                    operation["state"] = event["data"]["state"]
                elif not options.json and (line := warning(event)):
                    err.print(line)
                elif not options.json and (event["event"], event.get("step")) == ("log", "build"):
                    err.print(Text(f"  {event['message']}", "dim"), soft_wrap=True)
                show(event)
                if on_step and event["event"] == "step":
                    on_step(event["data"])
            final = dict(client.operation(operation["id"]))
            operation["error"] = final["error"]
        return final
    except KeyboardInterrupt:
        raise errors.watch_ended("Stopped watching", operation["id"], INTERRUPTED) from None


def _ask_for_manifest(steps: Sequence[dict[str, Any]], known: str) -> str:
    """Return the manifest that a step waits for; print it, alone on standard output, if it is new.

    A reader such as `kubectl apply -f -` waits for end of file, so nothing else is printed there.
    """
    waiting = next((step for step in steps if step.get("manifest")), None)
    if waiting is None or options.json or waiting["manifest"] == known:
        return known
    err.print(Text(waiting["detail"], "yellow"))
    (err if out.is_terminal else out).print(Text(waiting["manifest"]), soft_wrap=True)
    flush()
    if not out.is_terminal:
        with suppress(OSError), open(os.devnull, "w") as nowhere:
            os.dup2(nowhere.fileno(), sys.stdout.fileno())
    return str(waiting["manifest"])


def _update_step(steps: list[dict[str, Any]], update: dict[str, Any]) -> None:
    """Apply an update of a step; insert a newly needed step before the one that it names."""
    for step in steps:
        if step["name"] == update["name"]:
            step.update(update)
            return
    names = [step["name"] for step in steps]
    steps.insert(names.index(update["before"]) if update.get("before") in names else len(steps), dict(update))


def ended(operation: dict[str, Any]) -> int:
    """Print an ended operation's error, if any, and return the exit code. Superseded does not count as failed."""
    if operation["state"] == "succeeded":
        return DONE
    subject = operation["subject"]
    service = subject["name"] if subject["type"] == "service" else ""
    problem(operation["error"] or {"title": operation["state"]}, service, can_reapply=operation["kind"] in APPLYING)
    if operation["state"] == "superseded":
        if not options.json and operation.get("superseded_by"):
            err.print(Text(f"Watch it: anywhere operations watch {operation['superseded_by']}"))
        return DONE
    return FAILED


def fetch(client: Client, missing: dict[str, Any]) -> None:
    """Fetch a version's chart from its repository and show the progress; raise CliError when that fails."""
    wanted = {"package": missing["package"], "version": missing["version"]}
    operation = watch(client, client.post(f"{client.org}fetch/", wanted), FETCH_SECONDS)
    if operation["state"] != "succeeded":
        raise errors.of_problem(422, operation["error"] or {"title": operation["state"]})


def answer(client: Client, question: dict[str, Any], timeout: float) -> dict[str, Any]:
    """Return the result of a read-only operation without showing its progress; exit when it fails."""
    was_json, options.json = options.json, True
    try:
        operation = watch(client, question, timeout)
    finally:
        options.json = was_json
    if operation["state"] != "succeeded":
        if options.json:
            document(operation)
        raise typer.Exit(ended(operation))
    return dict(operation["result"])


def watch_latest(client: Client, operation: dict[str, Any], timeout: float) -> dict[str, Any]:
    """Watch an operation and any that supersede it; return the last one once it has ended."""
    until = time.monotonic() + timeout
    ended_as = watch(client, operation, timeout)
    while ended_as["state"] == "superseded" and ended_as.get("superseded_by"):
        newer = client.operation(ended_as["superseded_by"])
        if not options.json:
            requester = newer["requested_by"] or "Anywhere"
            err.print(
                Text(f"{requester} asked for “{newer['summary'] or newer['kind']}” after it. Following that.", "yellow")
            )
        ended_as = watch(client, newer, max(until - time.monotonic(), 0))
    return ended_as


def _is_undone(requested: dict[str, Any], operation: dict[str, Any]) -> bool:
    """Return whether the requested operation was superseded by an uninstall."""
    return "uninstall" in operation["kind"] and "uninstall" not in requested["kind"]


def wait_option(text: str) -> Any:
    """Return the option of every command that starts an operation."""
    return typer.Option("--wait/--no-wait", envvar="ANYWHERE_WAIT", help=text)


def follow(client: Client, operation: dict[str, Any], wait: bool, timeout: float, done: str = "") -> int:
    """Print an operation as accepted, or with `wait` until it ends and `done` if it succeeds; return the exit code."""
    requested = operation
    if wait:
        operation = watch_latest(client, operation, timeout)
    if wait and operation["state"] == "succeeded" and _is_undone(requested, operation):
        if options.json:
            document(operation)
        requester = operation["requested_by"] or "Anywhere"
        title = f"{requested['subject']['name']} was uninstalled"
        problem({"title": title, "detail": f"{requester} requested it in the meantime."})
        return FAILED
    if options.json:
        document(operation)
        return DONE if not wait or operation["state"] == "succeeded" else FAILED
    if wait:
        if done and operation["state"] == "succeeded":
            err.print(done, soft_wrap=True)
        return ended(operation)
    out.print(Text(headline(operation)))
    out.print(f"Watch it: anywhere operations watch {operation['id']}")
    return DONE
