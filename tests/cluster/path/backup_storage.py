"""The backup storage of a portal under test."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from contextlib import contextmanager

from tests.cluster.path.commands import SMALL, Kubectl, done, forget
from tests.support import s3_server
from tests.support.command_line import CommandLine
from tests.support.waiting import wait_for

BEHIND_PROXY = ("s3.example.test", "sts.us-east-1.amazonaws.com", f"sts.{s3_server.REGION}.amazonaws.com")


@contextmanager
def backup_store(aw: CommandLine, kubectl: Kubectl, *, is_exposed: bool = False) -> Iterator[str]:
    """Yield the name of an object store that is the backup storage; other clusters reach one that is exposed."""
    name = f"store-{secrets.token_hex(3)}"
    exposed = ["--set", "service.type=LoadBalancer,networkPolicy.clients=anywhere"] if is_exposed else []
    try:
        done(aw, "install", "object-store", name, *SMALL, *exposed)
        place = ["--service", name, "--cluster", "real"]
        if is_exposed:
            address = kubectl("-n", name, "get", "service", name, "-o", "jsonpath={.status.loadBalancer.ingress[0].ip}")
            place += ["--endpoint", f"http://{address}:8333"]
        aw.run("backups", "storage", "set", *place, "--moved")
        yield name
    finally:
        kubectl("delete", "namespace", name, "--wait=false", "--ignore-not-found", check=False)
        forget(aw, name)


def wait_for_mounted(kubectl: Kubectl, namespace: str, pod: str, file: str, content: str) -> None:
    """Wait until a Secret's file in PostgreSQL's container `store` has this content."""

    def is_mounted() -> bool:
        # The kubelet refreshes the mounts when a pod changes, and otherwise only every 60 to 90 seconds.
        kubectl("-n", namespace, "annotate", "pod", pod, "--overwrite", f"refresh={secrets.token_hex(4)}")
        return kubectl("-n", namespace, "exec", pod, "-c", "store", "--", "cat", file) == content

    wait_for(is_mounted, f"{file} is mounted anew", 180, longest_pause=3)
