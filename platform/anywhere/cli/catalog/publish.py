"""Publishing a chart, by a person or by a CI job."""

from __future__ import annotations

import base64
import time
from pathlib import Path
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.catalog import charts, corrections
from anywhere.cli.lib import errors, files, output, run_token
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.errors import DONE, FAILED, FINAL, TIMED_OUT, CliError
from anywhere.cli.lib.session import connected

PAUSES = (0.3, 0.5, 1.0, 2.0)  # seconds between status polls; the last value repeats


def publish(
    chart: Annotated[Path, typer.Argument(help="The chart: its folder, or an archive (.tgz).")],
    provider: Annotated[str, typer.Option(help="The provider to publish it for.")],
    channel: Annotated[str, typer.Option(help="A channel, such as edge, to point to this version.")] = "",
    hold: Annotated[
        bool, typer.Option("--draft", "--hold", help="Check it and do not list it: only your organization sees it.")
    ] = False,
    correct: Annotated[
        str,
        typer.Option(help="A file with edits of the listing: see `anywhere catalog correct`."),
    ] = "",
    notes: Annotated[str, typer.Option(help="A file with release notes; those of the chart by default.")] = "",
    timeout: Annotated[float, typer.Option(help="The maximum time to wait.")] = 300,
) -> int:
    """Publish a chart and print the findings by file and line. Exits with code 1 if the chart is refused."""
    body: dict[str, Any] = {"archive": base64.b64encode(charts.archive(chart)).decode(), "hold": hold}
    body |= {"channel": channel} if channel else {}
    body |= {"release_notes": files.read(notes, "The release notes cannot be read")} if notes else {}
    body |= {"corrections": corrections.read(correct)} if correct else {}
    client = connected()
    run_token.sign_in(client, provider)
    try:
        operation = client.post(f"providers/{provider}/versions/", body)
    except CliError as refusal:
        if "findings" not in refusal.problem:
            raise
        return _ended({"state": "failed", "error": refusal.problem, "findings": refusal.problem["findings"]}, chart)
    return _ended(_wait(client, f"providers/{provider}/uploads/{operation['id']}/", timeout), chart)


def _wait(client: Client, address: str, timeout: float) -> dict[str, Any]:
    """Poll the upload until it ends and return it; raise CliError on timeout."""
    until = client.retry_until = time.monotonic() + timeout
    pauses = list(PAUSES)
    while True:
        upload: dict[str, Any] = client.get(address)
        if upload["state"] in FINAL:
            return upload
        if time.monotonic() > until:
            raise errors.upload_not_finished(int(timeout), TIMED_OUT)
        time.sleep(pauses.pop(0) if len(pauses) > 1 else pauses[0])


def _ended(upload: dict[str, Any], chart: Path) -> int:
    """Print the findings and the outcome of the upload; return the exit code."""
    is_done = upload["state"] == "succeeded"
    if output.options.json:
        output.document(upload)
        return DONE if is_done else FAILED
    for finding in upload["findings"]:
        output.err.print(
            Text(_line(finding, chart), "red" if finding["level"] == "error" else "yellow"), soft_wrap=True
        )
    if not is_done:
        error = upload["error"] or {}
        messages = {finding["message"] for finding in upload["findings"]}
        detail = "" if error.get("detail") in messages else error.get("detail")
        output.problem({"title": error.get("title") or "The chart was not published", "detail": detail})
        return FAILED
    version = f"{upload['package']} {upload['version']}"
    channel = f", and {upload['channel']} points to it" if upload["channel"] else ""
    labels = {"draft": "is a draft: see the warnings", "checked": "is checked, and not listed yet"}
    output.out.print(Text(f"{version} {labels.get(upload['version_state'], 'is published')}{channel}."), soft_wrap=True)
    return DONE


def _line(finding: dict[str, Any], chart: Path) -> str:
    """Format a finding like a compiler message, so that editors and CI can locate it."""
    place = ""
    if finding["file"]:
        file = str(chart / finding["file"]) if chart.is_dir() else finding["file"]
        place = f"{file}:{finding['line']}: " if finding["line"] else f"{file}: "
    return f"{place}{finding['level']}: {finding['message']}"
