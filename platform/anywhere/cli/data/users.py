"""Commands for the users and databases inside a service."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated, Any

import typer

from anywhere.cli.lib import output
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, WaitForEnd
from anywhere.cli.observing.reports import show_report

app = typer.Typer(no_args_is_help=True)
databases_app = typer.Typer(no_args_is_help=True)
UserName = Annotated[str, typer.Argument(metavar="USER")]
DatabaseName = Annotated[str, typer.Argument(metavar="DATABASE")]
Yes = Annotated[bool, typer.Option("--yes", help="Do not ask for confirmation.")]


class AccessLevel(StrEnum):
    """What a user may do."""

    READ = "read"
    WRITE = "write"
    OWNER = "owner"
    GRANTED = "granted"


def _row(user: dict[str, Any]) -> tuple[str, ...]:
    rotated = "not finished" if user["is_rotating"] else output.age(user["rotated_at"]) if user["rotated_at"] else ""
    access = "; ".join([user["access"], *(f"{key}={text}" for key, text in user.get("options", {}).items())])
    return user["name"], access, user["database"], ", ".join(one["name"] for one in user["used_by"]), rotated


@app.command("list")
def list_users(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List the users of a service, and the services that use each."""
    client = connected()
    found = client.get(f"services/{client.service(name, cluster, namespace)['id']}/users/")
    output.listing(found["results"], ("USER", "ACCESS", "DATABASE", "USED BY", "ROTATED"), _row, found["refusal"])


@app.command("create")
def create_user(
    name: ServiceName,
    user: UserName,
    access: Annotated[
        AccessLevel, typer.Option(help="An owner also creates and drops tables. Granted: only what SQL grants it.")
    ] = AccessLevel.WRITE,
    database: Annotated[str, typer.Option(help="Its database; by default the main one.")] = "",
    option: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME=VALUE", help="An additional permission or limit, such as Kafka's topics=orders,clicks."
        ),
    ] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 900,
) -> int:
    """Create a user with a password of its own."""
    options = dict(text.split("=", 1) for text in option or () if "=" in text)
    if len(options) < len(option or ()):
        raise typer.BadParameter("Write NAME=VALUE, once for each name.", param_hint="--option")
    client = connected()
    body = {"name": user, "access": access.value, "database": database, **({"options": options} if options else {})}
    operation = client.post(f"services/{client.service(name, cluster, namespace)['id']}/users/", body)
    return output.follow(
        client, operation, wait, timeout, f"Its password: anywhere connect {name}{output.here()} --user {user} --show"
    )


@app.command("rotate")
def rotate(
    name: ServiceName,
    user: Annotated[str, typer.Argument(metavar="USER", help="By default the main user.")] = "",
    everything: Annotated[bool, typer.Option("--all", help="After a leak: all users and internal passwords.")] = False,
    overlap: Annotated[int, typer.Option(help="How long both passwords work, so that you can update clients.")] = 0,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 3600,
) -> int:
    """Rotate a user's password: set a new one, restart the services that use it, and revoke the old one."""
    client, body = connected(), {"name": user, "everything": everything, "overlap_minutes": overlap}
    operation = client.post(f"services/{client.service(name, cluster, namespace)['id']}/users/rotate/", body)
    return output.follow(client, operation, wait, timeout + 60 * overlap)


@app.command("delete")
def delete_user(
    name: ServiceName,
    user: UserName,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: WaitForEnd = True,
    timeout: Timeout = 900,
) -> int:
    """Delete a user. What it has created stays."""
    client = connected()
    service = client.service(name, cluster, namespace)
    if not yes:
        output.confirm(f"Delete the user {user} of {service['name']}", "Its sessions end, and its password is lost.")
    return output.follow(client, client.post(f"services/{service['id']}/users/delete/", {"name": user}), wait, timeout)


@databases_app.command("list")
def list_databases(name: ServiceName, cluster: ClusterOfService = "", namespace: Namespace = "") -> None:
    """List the databases, topics, buckets or keyspaces that the server has now."""
    client = connected()
    show_report(client.get(f"services/{client.service(name, cluster, namespace)['id']}/reports/databases/"))


@databases_app.command("create")
def create_database(
    name: ServiceName,
    database: DatabaseName,
    app: Annotated[str, typer.Option("--for", help="[NAMESPACE/]NAME of the app that gets it when it is bound.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 900,
) -> int:
    """Create a database."""
    client = connected()
    service = client.service(name, cluster, namespace)
    done = f"Give it a user: anywhere users create {name}{output.here()} USER --database {database} --access owner"
    operation = client.post(f"services/{service['id']}/databases/", {"name": database, "app": app})
    return output.follow(client, operation, wait, timeout, "" if app else done)


@databases_app.command("delete")
def delete_database(
    name: ServiceName,
    database: DatabaseName,
    skip_backup: Annotated[bool, typer.Option("--skip-backup", help="Skip the backup.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: WaitForEnd = True,
    timeout: Timeout = 3600,
) -> int:
    """Take a backup, and delete a database with its data."""
    client, body = connected(), {"name": database, "confirm": database, "skip_backup": skip_backup}
    service = client.service(name, cluster, namespace)
    if not yes:
        danger = "No backup is taken first." if skip_backup else "Only a restore of the backup brings its data back."
        output.confirm(f"Delete the database {database} of {service['name']}", danger)
    return output.follow(client, client.post(f"services/{service['id']}/delete-database/", body), wait, timeout)
