"""Commands for the topics of a service."""

from __future__ import annotations

from typing import Annotated, Any

import typer
from rich.text import Text

from anywhere.cli.data.users import Yes, list_databases
from anywhere.cli.lib import output, times
from anywhere.cli.lib.completion import ClusterOfService, Namespace, ServiceName
from anywhere.cli.lib.session import connected
from anywhere.cli.lib.waiting import Timeout, WaitForEnd

app = typer.Typer(no_args_is_help=True)
app.command("list", help="List the topics with their partitions, replicas and settings.")(list_databases)
TopicName = Annotated[str, typer.Argument(metavar="TOPIC")]
Partitions = Annotated[int | None, typer.Option(help="The number of partitions. Kafka cannot remove partitions.")]
Partition = Annotated[int | None, typer.Option(help="Only this partition.")]
Settings = Annotated[list[str] | None, typer.Option("--set", metavar="NAME=VALUE", help="Such as retention.ms=60000.")]


def _settings(texts: list[str] | None) -> dict[str, str]:
    settings = dict(text.split("=", 1) for text in texts or () if text.count("=") == 1)
    if len(settings) < len(texts or ()):
        raise typer.BadParameter("Write --set NAME=VALUE, once for each name.", param_hint="--set")
    return settings


def _request(service: tuple[str, str, str], path: str, body: dict[str, Any], wait: bool, timeout: float) -> int:
    client = connected()
    operation = client.post(f"services/{client.service(*service)['id']}/{path}/", body)
    code = output.follow(client, operation, wait, timeout)
    if wait and not output.options.json:
        for line in (client.get(f"operations/{operation['id']}/")["result"] or {}).get("output", ()):
            output.out.print(Text(line), soft_wrap=True)
    return code


@app.command("create")
def create_topic(
    name: ServiceName,
    topic: TopicName,
    partitions: Partitions = None,
    settings: Settings = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 900,
) -> int:
    """Create a topic."""
    body = {"name": topic, "partitions": partitions, "settings": _settings(settings)}
    return _request((name, cluster, namespace), "topics", body, wait, timeout)


@app.command("change")
def change_topic(
    name: ServiceName,
    topic: TopicName,
    partitions: Partitions = None,
    settings: Settings = None,
    unset: Annotated[list[str] | None, typer.Option(metavar="NAME", help="Reset a setting to its default.")] = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 3600,
) -> int:
    """Change a topic's settings, or add partitions. A lower retention deletes records."""
    body = {"name": topic, "partitions": partitions, "settings": dict.fromkeys(unset or ()) | _settings(settings)}
    return _request((name, cluster, namespace), "change-topic", body, wait, timeout)


@app.command("delete")
def delete_topic(
    name: ServiceName,
    topic: TopicName,
    skip_backup: Annotated[bool, typer.Option("--skip-backup", help="Skip the backup.")] = False,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: WaitForEnd = True,
    timeout: Timeout = 3600,
) -> int:
    """Take a backup, and delete a topic with its records."""
    if not yes:
        danger = "No backup is taken first." if skip_backup else "Only a restore brings its records back."
        output.confirm(f"Delete the topic {topic} of {name}", danger)
    body = {"name": topic, "confirm": topic, "skip_backup": skip_backup}
    return _request((name, cluster, namespace), "delete-topic", body, wait, timeout)


@app.command("records")
def records(
    name: ServiceName,
    topic: TopicName,
    partition: Partition = None,
    count: Annotated[int, typer.Option(help="The number of records per partition, at most 20.")] = 10,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
) -> None:
    """Show a topic's latest records. No consumer group is affected."""
    client = connected()
    path = f"services/{client.service(name, cluster, namespace)['id']}/topics/records/"
    client.http.timeout = 70  # the portal waits up to a minute for the server
    found = client.get(path, name=topic, partition=partition, count=count)
    output.listing(found["results"], ("TIME", "PARTITION", "OFFSET", "KEY", "VALUE"), _row, "No records were found.")
    if unread := found["unread_partitions"]:
        output.err.print(f"Other partitions were not read. The next is --partition {unread[0]}.", soft_wrap=True)


def _row(record: dict[str, Any]) -> list[str]:
    cells = (record[key] for key in ("partition", "offset", "key", "value"))
    return [times.local(record["at"]) if record["at"] else "", *("null" if one is None else str(one) for one in cells)]


@app.command("reset-offsets")
def reset_offsets(
    name: ServiceName,
    topic: TopicName,
    group: Annotated[str, typer.Option(help="The consumer group. Stop its consumers first.")],
    to: Annotated[str, typer.Option(metavar="POSITION", help="earliest, latest, an offset or a time.")],
    partition: Partition = None,
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    yes: Yes = False,
    wait: WaitForEnd = True,
    timeout: Timeout = 900,
) -> int:
    """Reset the offsets of a consumer group in a topic, and print the previous ones."""
    position = to if to.isalpha() or to.isdecimal() else times.moment(to).isoformat()
    if not yes:
        output.confirm(f"Reset the offsets of {group} in {topic}", "It will read records again, or skip some.")
    body = {"name": topic, "group": group, "to": position, "partition": partition}
    return _request((name, cluster, namespace), "reset-offsets", body, wait, timeout)


@app.command("restore")
def restore_topic(
    name: ServiceName,
    topic: TopicName,
    new: Annotated[str, typer.Option("--as", help="The name of the new topic.")],
    at: Annotated[str, typer.Option(help="The newest backup up to this time.")] = "",
    cluster: ClusterOfService = "",
    namespace: Namespace = "",
    wait: WaitForEnd = True,
    timeout: Timeout = 3600,
) -> int:
    """Restore a topic from a backup as a new topic, with its settings and records."""
    body = {"name": topic, "new_name": new, "at": times.moment(at).isoformat() if at else None}
    return _request((name, cluster, namespace), "restore-topic", body, wait, timeout)
