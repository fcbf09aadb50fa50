"""Commands that import a database."""

from __future__ import annotations

import os
import time
from datetime import timedelta
from pathlib import Path
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import completion, errors, files, output
from anywhere.cli.lib.client import Client, reference_of
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.packages import package_to_install
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout
from anywhere.cli.parsing import Group
from anywhere.lib import quantities

DAY, PART_BYTES = 25 * 3600, 8 * 10**6
STYLES = {"error": "red", "warning": "yellow", "note": ""}
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")]
Waits = Annotated[bool, output.wait_option("Wait until it is done, and show the progress.")]


class StartByDefault(Group):
    """Reads `anywhere import NAME` as `anywhere import start NAME`."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Return the arguments that are left."""
        is_named = not args or args[0] in (*self.commands, *ctx.help_option_names)
        return super().parse_args(ctx, args if is_named else ["start", *args])


app = typer.Typer(cls=StartByDefault, no_args_is_help=True)


@app.command("start")
def start(
    name: Annotated[str, typer.Argument(help="An empty service, or the name of a new one.")],
    cluster: Annotated[
        str, typer.Option(help="Needed when there are several.", autocompletion=completion.clusters)
    ] = "",
    from_stdin: Annotated[
        bool, typer.Option("--from-stdin", help="Read the source's URI from standard input.")
    ] = False,
    file: Annotated[Path | None, typer.Option(help="A dump file.", exists=True, dir_okay=False)] = None,
    check: Annotated[bool, typer.Option("--check", help="Only check the source.")] = False,
    exclude_schema: Annotated[
        list[str] | None,
        typer.Option(metavar="NAME", help="A schema to leave out. Repeatable. '' forgets earlier ones."),
    ] = None,
    package: Annotated[str, typer.Option(help="The package of a new service; by default the one for the source.")] = "",
    plan: Annotated[str, typer.Option(help="The plan of a new service; by default the recommended one.")] = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: Waits = True,
    timeout: Timeout = DAY,
) -> int:
    """Check a database and copy it into a service. The word start may be left out."""
    if file and (from_stdin or check or not file.stat().st_size):
        raise errors.unreadable(
            "The file cannot be imported", str(file), "It is empty, or --from-stdin or --check is set."
        )
    client, uri = connected(), files.read("-", "The URI cannot be read").strip() if from_stdin else ""
    try:
        service = client.service(name, cluster, namespace)
    except errors.CliError as missing:
        if missing.exit_code != errors.NOT_FOUND or not (uri or file):
            raise
        cluster, namespace = client.destination(cluster, namespace)
        package = reference_of(package_to_install(client, package)) if package else _package_for(client, uri)
        chosen = {"package": package, "plan": plan, "namespace": namespace}
        body = {"name": name, "cluster": cluster} | {key: text for key, text in chosen.items() if text}
        install = client.post(f"{client.org}services/", body)
        service = install["subject"]
        if wait and (ended := output.watch(client, install, timeout))["state"] != "succeeded":
            return output.follow(client, ended, wait, timeout)
    address = f"services/{service['id']}/import/"
    latest = client.get(address)["latest"]
    if latest and latest["stage"] in ("copying", "copied") and latest["operation"]["state"] in errors.FINAL and not yes:
        output.confirm("Replace the copy", f"The data of {name} is replaced with a new copy.")
    options = {"excluded_schemas": [schema for schema in exclude_schema if schema]} if exclude_schema else {}
    if file:
        operation = _send(client, address, file, options, timeout)
    else:
        operation = client.post(address, {"check_only": check, **options} | ({"uri": uri} if uri else {}))
    return _follow(client, service, operation, wait, timeout)


def _package_for(client: Client, uri: str) -> str:
    """Return the portal's own package for a source: no other gets its password unless it is named."""
    scheme = uri.strip("'\"").partition("://")[0].lower()
    found = [
        one for one in client.get(f"{client.org}import-packages/")["results"] if one["package"].startswith("anywhere/")
    ]
    for one in found:
        if scheme in one["schemes"] if uri else one["takes_files"]:
            return str(one["package"])
    known = ", ".join(f"{scheme}://" for one in found for scheme in one["schemes"])
    raise errors.unreadable("No package imports this", "", f"Specify a URI that begins with {known}, or --package.")


def _send(client: Client, address: str, file: Path, options: dict[str, list[str]], timeout: float) -> Any:
    """Send a file, or the rest of one that is awaited, and return the operation that loads it."""
    size, latest, end = file.stat().st_size, client.get(address)["latest"], time.monotonic() + timeout
    is_awaited = latest and latest["file_bytes"] == size and latest["operation"]["state"] not in errors.FINAL
    operation = latest["operation"] if is_awaited else client.post(address, {"file_bytes": size, **options})
    with file.open("rb") as stream:
        while (latest := client.get(address)["latest"])["operation"]["state"] not in errors.FINAL:
            if (offset := latest["received_bytes"]) == size:
                break
            if time.monotonic() > end:
                raise errors.watch_ended("Timed out", operation["id"], errors.TIMED_OUT)
            if offset is None:
                time.sleep(1)
                continue
            client.put_part(f"{address}file/", offset, os.pread(stream.fileno(), PART_BYTES, offset))
            if not output.options.json and (offset // PART_BYTES) % 10 == 9:
                output.err.print(f"Sent {quantities.size(offset + PART_BYTES)} of {quantities.size(size)}.")
    return client.operation(operation["id"])


def _follow(client: Client, service: Any, operation: Any, wait: bool, timeout: float) -> int:
    code = output.follow(client, operation, wait, timeout)
    if wait and not output.options.json and code == errors.DONE:
        _print(service["name"], client.get(f"services/{service['id']}/import/")["latest"], levels=("note",))
    return code


def _print(name: str, latest: dict[str, Any], levels: tuple[str, ...] = (*STYLES,)) -> None:
    for finding in latest["findings"]:
        if finding["level"] in levels:
            output.out.print(Text(finding["title"], STYLES[finding["level"]]), soft_wrap=True)
    output.out.print(Text(_state(name, latest)), soft_wrap=True)
    if (operation := latest["operation"]) and operation["state"] == "failed":
        output.out.print(Text(f"Its last step failed: anywhere operations watch {operation['id']}", "red"))


def _state(name: str, latest: dict[str, Any]) -> str:
    """Return how far an import is, and what comes next."""
    operation, source, stage = latest["operation"], latest["source"] or "a dump file", latest["stage"]
    if operation and operation["state"] not in errors.FINAL:
        return f"{operation['summary']}: anywhere operations watch {operation['id']}"
    pause = output.duration(timedelta(seconds=latest["pause_seconds"] or 0))
    finish = f"Writes will pause for about {pause} when you run: anywhere import finish {name}{output.here()}"
    if stage == "copied" and latest["follows"]:
        behind, age = latest["lag_bytes"], output.age(latest["measured_at"])
        lag = "" if behind is None else f", and was {quantities.size(behind)} behind {age} ago"
        return f"{name} is not replicating from {source}. {latest['problem']}" if latest["problem"] else (
            f"{name} is replicating from {source}{lag}. {finish}"
        )  # fmt: skip
    return {
        "new": f"The check of {source} has not passed.",
        "checked": f"{source} is not copied yet. Writes would pause for about {pause}. "
        f"Start: anywhere import {name}{output.here()}",
        "copying": f"The import was not cleaned up. Run: anywhere import cancel {name}{output.here()}",
        "copied": f"{name} has a trial copy of {source}, which the cut-over replaces. {finish}",
        "finished": f"{name} was imported from {source}. Connect: anywhere connect {name}{output.here()}",
        "cancelled": f"The import from {source} was cancelled.",
    }[stage]


@app.command("show")
def show(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """Show the findings of an import, its stage and its lag."""
    client = connected()
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/import/")
    if found["latest"] and not output.options.json:
        return _print(name, found["latest"])
    return output.result(found, f"Nothing was imported into {name}. {found['refusal']}".strip())


@app.command("finish")
def finish(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: Waits = True,
    timeout: Timeout = DAY,
) -> int:
    """Cut over: stop the source's writes, copy the remaining data, and compare."""
    client = connected()
    service = client.service(name, cluster, namespace)
    if not yes:
        danger = f"The source is made read-only where that is possible. What was written to {name} so far may be lost."
        output.confirm(f"Finish the import into {name}", danger)
    return _follow(client, service, client.post(f"services/{service['id']}/import/finish/"), wait, timeout)


@app.command("cancel")
def cancel(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    source_is_gone: Annotated[bool, typer.Option("--source-is-gone", help="After a failed attempt: skip it.")] = False,
    wait: Waits = True,
    timeout: Timeout = 900,
) -> int:
    """End an import, and remove what it created on the source. A copy that is complete stays."""
    client = connected()
    service = client.service(name, cluster, namespace)
    operation = client.post(f"services/{service['id']}/import/cancel/", {"source_is_gone": source_is_gone})
    return _follow(client, service, operation, wait, timeout)
