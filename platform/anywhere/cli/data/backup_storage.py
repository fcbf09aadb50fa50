"""Commands for the bucket that an organization's backups go to."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.data.backups import HOURS, STATES
from anywhere.cli.lib import errors, files, output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.session import connected

app = typer.Typer(no_args_is_help=True)
TRIAL_SECONDS = 600


@app.command("show")
def show_storage() -> None:
    """Show the bucket."""
    client = connected()
    storage = client.get(f"{client.org}backup-storage/")
    output.result(storage, f"{storage['endpoint']}/{storage['bucket']}" if storage["bucket"] else STATES["no_storage"])


@app.command("set")
def set_storage(
    service: Annotated[str, typer.Option(help="An object store service, instead of the other options.")] = "",
    endpoint: Annotated[str, typer.Option(help="Such as https://s3.eu-central-1.amazonaws.com.")] = "",
    bucket: Annotated[str, typer.Option(help="The bucket's name.")] = "",
    region: Annotated[str, typer.Option(help="The bucket's region, if the store needs it.")] = "",
    access_key_id: Annotated[str, typer.Option(help="Its secret key is read from standard input.")] = "",
    role: Annotated[str, typer.Option(help="Instead of keys: the ARN of an AWS role that the pods assume.")] = "",
    moved: Annotated[bool, typer.Option("--moved", help="The existing backups were copied to this bucket.")] = False,
    cluster: Annotated[str, typer.Option(help="The cluster to test it from; by default a reachable one.")] = "",
    skip_check: Annotated[bool, typer.Option("--skip-check", help="Set it without testing it.")] = False,
    recovery_key_stdin: Annotated[
        bool,
        typer.Option(
            "--recovery-key-stdin",
            help="List the backups of a lost portal. Its recovery key is the next line of standard input.",
        ),
    ] = False,
) -> None:
    """Test an S3 bucket and set it. Services with volumes that are installed from now on are backed up to it."""
    client = connected()
    wanted = {"secret_access_key": access_key_id, "recovery_key": recovery_key_stdin}
    body = {
        "service": client.service(service)["id"] if service else "",
        "endpoint": endpoint, "bucket": bucket, "region": region, "access_key_id": access_key_id, "role": role,
        "is_moved": moved, **_read_keys([name for name, is_read in wanted.items() if is_read]),
    }  # fmt: skip
    address, body = f"{client.org}backup-storage/", {key: value for key, value in body.items() if value}
    place = {"cluster": client.cluster(cluster)["id"]} if cluster else {}
    if recovery_key_stdin:
        return _show_recovered(_result(client, client.post(f"{address}recovery/", body | place), HOURS))
    if skip_check:
        storage = client.post(address, body) | {"checked_from": ""}
    else:
        tried = _result(client, client.post(f"{address}trial/", body | place), TRIAL_SECONDS)
        storage = client.get(address) | tried
    check = f"It works from {storage['checked_from']}." if storage["checked_from"] else "It was not checked."
    advice = "Keep the output of `anywhere backups storage recovery-key` outside the portal."
    return output.result(storage, f"Backups go to {storage['endpoint']}/{storage['bucket']}. {check} {advice}")


def _read_keys(names: list[str]) -> dict[str, str]:
    """Return a line of standard input for each name."""
    lines = files.read("-", "The keys cannot be read").strip().splitlines() if names else []
    if "recovery_key" in names and len(lines) != len(names):
        expected = ", then ".join(f"the {name.replace('_', ' ')}" for name in names)
        raise errors.CliError("The keys cannot be read", f"Standard input needs a line with {expected}.", errors.USAGE)
    return dict(zip(names, map(str.strip, lines), strict=False))


def _result(client: Client, started: Any, seconds: int) -> Any:
    ended = output.watch(client, started, seconds)
    if ended["state"] != "succeeded":
        raise errors.of_problem(422, ended["error"] or {"title": ended["state"]})
    return ended["result"]


def _show_recovered(result: Any) -> None:
    if output.options.json:
        return output.document(result)
    advice = (
        f"Recovered the backups of: {', '.join(result['recovered']) or 'no service'}. "
        "Restore one with `anywhere backups restore NAME --as NAME`, "
        "or adopt one that still runs with `anywhere releases adopt NAME --take-over`."
    )
    return output.out.print(Text("\n".join([*result["left"], advice])), soft_wrap=True)


@app.command()
def recovery_key() -> None:
    """Print the recovery key, which decrypts the backups if the portal is lost."""
    client = connected()
    revealed = client.post(f"{client.org}backup-storage/recovery-key/")
    output.result(revealed, revealed["recovery_key"])
