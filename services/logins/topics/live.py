"""Reads the latest records of a topic in the service's pod."""

from __future__ import annotations

from collections.abc import Generator
from contextlib import closing
from typing import Any

from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import User
from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.kubernetes.errors import GatewayError
from services.core import extensions
from services.core.errors import CommandRefused
from services.core.models import Service
from services.core.operations.procedures.pods import CommandTarget
from services.core.operations.release import ownership
from services.logins import errors, selectors
from services.logins.topics import actions, rules

SECONDS, MOST_BYTES = 55, 2**20


def check_reader(service: Service, user: User) -> None:
    """Raise unless the user may read the service's records now. Those of a standby can be read."""
    for check in extensions.BEFORE_REVEAL:
        check(service, user)
    if (reason := selectors.why_not(service, "topics")) not in ("", errors.IS_STANDBY):
        raise errors.AccessRefused(reason)
    actions.check_has_records(service)


def latest_records(service: Service, user: User, *, name: str, partition: int | None, count: int) -> dict[str, Any]:
    """Return the records at the last `count` offsets of each partition that was read, and audit that."""
    command = service.version.definition["topics"]["command"]
    with open_cluster(access_of(service.cluster)) as gateways:
        ownership.check_owner(gateways.helm, service)
        target = CommandTarget.of(gateways.kubernetes, service, "")
        if not (pods := target.ready()):
            raise CommandRefused(f"No pod of {service.name} is ready.")
        write_audit(service.organization, user, "service.read_records", service, {"topic": name})
        chosen = "all" if partition is None else str(partition)
        output = _read(target.stream(pods[0], [*command, "records", name, chosen, str(count)], SECONDS))
    return {"results": rules.records(output), "unread_partitions": rules.unread_partitions(output)}


def _read(parts: Generator[bytes]) -> str:
    output = bytearray()
    try:
        with closing(parts):
            for part in parts:
                output += part
                if len(output) > MOST_BYTES:
                    raise CommandRefused("The records are too large to show. Ask for fewer.")
    except GatewayError as error:
        raise CommandRefused(error.detail) from error
    return output.decode(errors="replace")
