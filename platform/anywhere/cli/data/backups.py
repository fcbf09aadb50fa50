"""Commands for backups: those in the backup storage, and those that a package puts into a bound object store."""

from __future__ import annotations

import sys
from operator import itemgetter
from pathlib import Path
from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.lib import completion, environments, errors, files, output, times
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.values import Files, Sets, ValueOptions
from anywhere.cli.lib.waiting import Timeout, Wait
from anywhere.lib import helm_yaml

app = typer.Typer(no_args_is_help=True)
HOURS = 4 * 3600
SIMULATED = "On a practice cluster no data is copied, and sizes and counts are simulated."
MOMENT = "%Y-%m-%dT%H:%M:%S"
CONTINUOUS = (
    "Any point in time from {} (the last check) can be restored: `anywhere backups restore NAME --as NEW --at TIME`."
)
STATES = {
    "off": "Scheduled backups are off.",
    "no_storage": "There is no backup storage: `anywhere backups storage set`.",
}


def _service(client: Client, name: str, cluster: str, namespace: str) -> Any:
    """Return the installed service, else the one of this name that was installed last."""
    for state in ("present", "uninstalled"):
        rows = sorted(client.namesakes("service", name, cluster, namespace, state=state), key=itemgetter("created_at"))
        if latest := {(row["cluster"]["id"], row["namespace"]): row for row in rows}:
            break
    if len(latest) > 1:
        found = list(latest.values())
        places = [f"{place} {row['id']}" for place, row in zip(client.places_of(found), found, strict=True)]
        raise errors.ambiguous("service", sorted(places), "Choose with --environment, or specify its ID.")
    return client.only("service", name, list(latest.values()))


def _own_restore(client: Client, service: Any) -> Any:
    """Return how to restore from the package's own archive; None unless the service writes one."""
    return (client.get(f"services/{service['id']}/protection/")["backups"] or {}).get("restore")


def _drill(drill: Any) -> str:
    if not drill or not (at := drill.get("drilled_at") or drill.get("at")):
        return ""
    verdict = (
        "failed" if drill["problem"] else "verified" if drill.get("is_verified", True) else "read, without a server,"
    )
    return f"{verdict} {output.age(at)} ago: {drill['problem'] or drill['counted']}"


def _summary(row: Any) -> tuple[str, ...]:
    service, last = row["service"], f"{output.age(row['last_at'])} ago" if row["last_at"] else ""
    cluster = service["cluster"]["name"] + (" (simulated)" if service["cluster"]["is_practice"] else "")
    note = row["detail"] or row.get("note", "")
    return service["name"], cluster, row["state"].replace("_", " "), last, _drill(row["drill"]), note


@app.command("list")
def list_backups(
    name: Annotated[str, typer.Argument(help="A service; all by default.", autocompletion=completion.services)] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """List the backups of a service, or the backup status of all, also uninstalled ones, with test restores."""
    client = connected()
    if not name:
        cluster, namespace = client.place(cluster, namespace)
        found = [
            row
            for row in client.pages(f"{client.org}backups/")
            if cluster in ("", row["service"]["cluster"]["name"], row["service"]["cluster"]["id"])
            and namespace in ("", row["service"]["namespace"])
        ]
        columns = ("NAME", "CLUSTER", "BACKUPS", "LAST", "TEST RESTORE", "NOTE")
        return output.listing(found, columns, _summary, "No service has volumes or backups.")
    service = _service(client, name, cluster, namespace)
    is_own = _own_restore(client, service) is not None
    listed = client.get(f"services/{service['id']}/{'backups' if is_own else 'volume-backups'}/")
    if output.options.json:
        return output.document(listed)
    if is_own:
        note = listed["problem"]
        output.table(("TAKEN", "DETAILS"), [(times.local(b["at"]), b["detail"]) for b in listed["results"]], "None.")
    else:
        status = listed["status"]
        spans = [
            " to ".join(times.local(one[end], MOMENT) for end in ("start", "end")) for one in listed.get("windows", ())
        ]
        advice = CONTINUOUS.format(", and from ".join(spans)) if spans else ""
        note = "\n".join(filter(None, (status["detail"] or STATES.get(status["state"], advice), status.get("note"))))
        rows = [
            (times.local(b["taken_at"], MOMENT), b["volume"], f"{b['bytes'] / 2**20:.1f} MiB", _drill(b))
            for b in listed["results"]
        ]
        output.table(("TAKEN", "VOLUME", "SIZE", "TEST RESTORE"), rows, f"{service['name']} has no backups.")
        for backup in listed["results"]:
            for warning in backup.get("warnings", ()):
                output.err.print(Text(f"Warning: {times.local(backup['taken_at'], MOMENT)}: {warning}", "yellow"))
    if service["cluster"]["is_practice"]:
        output.out.print(SIMULATED)
    return output.out.print(Text(note)) if note else None


@app.command()
def create(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = HOURS,
) -> int:
    """Take a backup now. The first backup of a service's volumes also turns the nightly ones on."""
    client = connected()
    service = client.service(name, cluster, namespace)
    path = "procedures/backup" if _own_restore(client, service) else "volume-backups"
    operation = client.post(f"services/{service['id']}/{path}/")
    return output.follow(client, operation, wait, timeout, f"{service['name']} is backed up.")


@app.command()
def schedule(
    name: ServiceName,
    cron: Annotated[str, typer.Option(help="A cron schedule in UTC. By default unchanged, or nightly.")] = "",
    off: Annotated[bool, typer.Option("--off", help="Take no more backups. The existing ones stay.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Turn scheduled backups on or off. PostgreSQL's servers restart once for that."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/volume-backups/"
    before = client.get(address)["status"]
    saved = client.post(f"{address}schedule/", {"enabled": not off} | ({"schedule": cron} if cron else {}))
    message = STATES["off"] if off else f"Backups are scheduled: {saved['status']['schedule']} (UTC)."
    restarts = before.get("is_continuous") and before["state"] != saved["status"]["state"]
    output.result(saved, message + (" Its servers restart once." if restarts else ""))


@app.command()
def hooks(
    name: ServiceName,
    export: Annotated[str, typer.Option(help="A shell command that writes the data of $HOST to its output.")] = "",
    load: Annotated[str, typer.Option("--import", help="A shell command that loads its input into $HOST.")] = "",
    container: Annotated[str, typer.Option(help="The export replaces only its volumes. By default, all.")] = "",
    off: Annotated[bool, typer.Option("--off", help="Remove the hooks, and back up files again.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Back up the output of a command such as pg_dump, instead of files. Without options, show the commands."""
    client = connected()
    address = f"services/{client.service(name, cluster, namespace)['id']}/volume-backups/hooks/"
    given = {"export_command": export, "import_command": load, "container": container}
    body = {key: value for key, value in given.items() if value}
    if off:
        client.call("DELETE", address)
    elif body:
        trial = f"anywhere backups create {name}{output.here()} --wait"
        advice = f"The hooks are set. Try them: `{trial}`, then restore that backup."
        return output.result(client.post(address, body), advice)
    saved = client.get(address)
    lines = [f"{key.removesuffix('_command')}: {value}" for key, value in saved.items() if value]
    return output.result(saved, "\n".join(lines) or "No hooks are set.")


@app.command()
def drill(
    name: ServiceName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: Wait = False,
    timeout: Timeout = HOURS,
) -> int:
    """Run a test restore: restore the newest backup into a temporary service, count its data, and delete it."""
    client = connected()
    operation = client.post(f"services/{client.service(name, cluster, namespace)['id']}/volume-backups/drill/")
    return output.follow(client, operation, wait, timeout, "The test restore succeeded.")


@app.command()
def download(
    name: ServiceName,
    file: Annotated[
        str, typer.Option("--output", "-o", help="The file; - is standard output. By default, named after the service.")
    ] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Download a service's current data in its native format: a pg_dump archive, MariaDB's SQL, or Valkey's RDB."""
    client = connected()
    if file == "-" and sys.stdout.isatty():
        raise errors.CliError("The data is binary", "Redirect it into a file or a pipe.", errors.USAGE)
    with client.streamed(
        f"services/{client.service(name, cluster, namespace)['id']}/volume-backups/download/"
    ) as response:
        if file == "-":
            sys.stdout.buffer.writelines(response.iter_bytes())
            return output.flush()
        offered = Path(response.headers["Content-Disposition"].rpartition("=")[2].strip('"')).name
        size = files.save(file or offered, response.iter_bytes())
    return output.result(
        {"file": file or offered, "bytes": size}, f"Saved {size / 2**20:.1f} MiB as {file or offered}."
    )


@app.command()
def restore(
    name: str,
    new: Annotated[str, typer.Option("--as", help="The name of the new service.")],
    at: Annotated[
        str, typer.Option(help="The newest backup up to this time; for PostgreSQL, this point in time.")
    ] = "",
    cluster: Annotated[str, typer.Option(help="The new service's cluster; by default the same.")] = "",
    namespace: Annotated[str, typer.Option(help="The new service's namespace; by default the same.")] = "",
    origin: Annotated[
        str,
        typer.Option(
            "--from",
            metavar="ENVIRONMENT",
            help="The environment of the backup, if the new service goes to another one.",
        ),
    ] = "",
    value_files: Files = None,
    sets: Sets = None,
    dry_run: Annotated[bool, typer.Option("--dry-run", help="Only show what the new service would not get.")] = False,
    wait: Wait = False,
    timeout: Timeout = HOURS,
) -> int:
    """Restore a backup as a new service. The original is not changed, and need not exist any more."""
    client = connected()
    moment = times.moment(at).isoformat() if at else ""
    within = ("", "")
    if origin:
        found = environments.named(client, origin)
        within = found["cluster"]["id"], found["namespace"]
        cluster, namespace = client.place(cluster, namespace)
    finder = Client(client.config) if origin else client  # which knows nothing of --environment
    source = _service(finder, name, *within)
    former = [row for row in finder.namesakes("service", name, *within, state="uninstalled") if row["name"] == name]
    former = [row for row in former if client.get(f"services/{row['id']}/volume-backups/")["results"]]
    if len(namesakes := {row["id"]: row for row in (source, *former)}) > 1:
        choices = [f"{id_} (installed {times.local(row['created_at'])})" for id_, row in namesakes.items()]
        raise errors.ambiguous("service", choices, "Specify its ID.")
    target = client.cluster(cluster) if cluster else source["cluster"]
    body = {"name": new, "namespace": namespace or source["namespace"], "cluster": target["id"]}
    given, own = ValueOptions(value_files, sets).read() or {}, _own_restore(client, source)
    address = f"services/{source['id']}/volume-backups/restore/"
    chosen = {key: value for key, value in (("at", moment), ("values", given)) if value}
    if dry_run and own:
        raise errors.CliError("No plan", "A restore from a bound object store has none.", errors.USAGE)
    if not own and (dry_run or not output.options.json):
        is_elsewhere = (target["id"], body["namespace"]) != (source["cluster"]["id"], source["namespace"])
        place = {"cluster": target["id"]} | ({"namespace": body["namespace"]} if dry_run and is_elsewhere else {})
        _show_plan(client.post(f"{address}plan/", place | chosen))
    if dry_run:
        return errors.DONE
    if own:
        helm_yaml.merge_values(own["values"], given)
        package = f"{source['package']['provider']}/{source['package']['name']}"
        body |= {"package": package, "version": source["version"], "values": _at_moment(own, moment)}
        operation = client.post(f"{client.org}services/", body | ({"plan": source["plan"]} if source["plan"] else {}))
    else:
        operation = client.post(address, body | chosen)
    return output.follow(client, operation, wait, timeout, f"{new} is restored from the backup of {source['name']}.")


def _show_plan(plan: Any) -> None:
    if output.options.json:
        return output.document(plan)
    lines = [*(f"{one['path']}: {one['reason']}" for one in plan["replaced"]), *plan["notes"]]
    return output.out.print(Text("\n".join(lines) or "It gets all values of the original."), soft_wrap=True)


def _at_moment(own: Any, moment: str) -> Any:
    """Return the values of a restore from the package's own archive."""
    if moment:
        if not own["time"]:
            raise errors.CliError(
                "No point-in-time recovery", "This package restores only its latest state.", errors.USAGE
            )
        *parents, last = own["time"].split(".")
        place = own["values"]
        for key in parents:
            place = place.setdefault(key, {})
        place[last] = moment
    return own["values"]
