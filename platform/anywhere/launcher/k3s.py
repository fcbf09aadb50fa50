"""`python -m anywhere.launcher.k3s KUBECONFIG HOST`: connects the k3s that Compose runs beside the portal, and exits.

It writes to the database as the first administrator, because their password is given at the first start only.
"""

from __future__ import annotations

import socket
import sys
import time
from pathlib import Path
from typing import TYPE_CHECKING

import django

from anywhere.lib.errors import AppError

if TYPE_CHECKING:
    from anywhere.operations.models import Operation

NAME = "k3s"
SECONDS, PAUSE = 300, 1.0


def connect(kubeconfig: Path, host: str, seconds: float = SECONDS) -> tuple[bool, str]:
    """Connect the cluster unless it is connected; return whether it is now, and a sentence that says so."""
    from anywhere.clusters.errors import AlreadyRegistered
    from anywhere.operations.models import FINAL, State

    until = time.monotonic() + seconds
    try:
        operation = _request(kubeconfig, host, until)
    except AlreadyRegistered:
        return True, f"{NAME} is connected already."
    except (AppError, OSError) as error:
        return False, f"{NAME} could not be connected: {error.detail if isinstance(error, AppError) else error}"
    while operation.state not in FINAL and time.monotonic() < until:
        time.sleep(PAUSE)
        operation.refresh_from_db()
    if operation.state == State.SUCCEEDED:
        return True, f"{NAME} is connected."
    cause = (operation.error or {}).get("detail") or f"the operation is {operation.state}."
    return False, f"{NAME} could not be connected: {cause}"


def _request(kubeconfig: Path, host: str, until: float) -> Operation:
    """Wait until k3s has written its kubeconfig and accepts connections, then request the connection."""
    from anywhere.accounts.models import Membership, Role
    from anywhere.clusters import actions, errors

    while True:
        try:
            text = kubeconfig.read_text(encoding="utf-8").replace("https://127.0.0.1:", f"https://{host}:")
            record = actions.read_kubeconfig(text, None)
            socket.create_connection((host, record.server.port), 5).close()
            break
        except OSError, errors.KubeconfigRefused:
            if time.monotonic() > until:
                raise
            time.sleep(PAUSE)
    owner = Membership.objects.filter(user__is_staff=True, role=Role.OWNER).order_by("organization__created_at").first()
    if owner is None:
        raise PermissionError("no administrator owns an organization.")
    return actions.register(owner.organization, owner.user, record, name=NAME, namespace="")


if __name__ == "__main__":
    django.setup()
    is_connected, sentence = connect(Path(sys.argv[1]), sys.argv[2])
    print(sentence)
    sys.exit(0 if is_connected else 1)
