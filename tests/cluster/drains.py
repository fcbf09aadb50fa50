"""Draining and replacing the nodes of the test cluster, as a cloud does for an upgrade."""

import subprocess
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field

from tests.support.power import IS_KIND, turn

ZONES = 3  # the tool gives them to node1, node2 and so on in turn
FIRST_NODE = "node1"  # the host reaches the cluster's Services through it


@dataclass
class Drains:
    """The drains of one test."""

    undo: ExitStack  # closing it gives the cluster the nodes that it had
    successors: dict[str, str] = field(default_factory=dict)

    @contextmanager
    def replaced(self, node: str, releases: Sequence[str], seconds: int) -> Iterator[None]:
        """Drain and delete a node; after the block, one of another name joins in its zone.

        The first node only gets uncordoned, as do those of kind, which have their volumes on their own disks.
        """
        if IS_KIND or node == FIRST_NODE:
            with drained(node, releases, seconds):
                yield
            return
        _drain(node, releases, seconds)
        self.undo.callback(_add, node)
        _remove(node)
        yield
        self.successors[node] = successor = f"node{int(node.removeprefix('node')) + ZONES}"
        self.undo.callback(_remove, successor)
        _add(successor)


@contextmanager
def drained(node: str, releases: Sequence[str], seconds: int) -> Iterator[None]:
    """Keep the releases' pods off a node while the block runs. Other pods stay."""
    _drain(node, releases, seconds)
    try:
        yield
    finally:
        _kubectl("uncordon", node)


def _drain(node: str, releases: Sequence[str], seconds: int) -> None:
    selector = f"--pod-selector=app.kubernetes.io/instance in ({','.join(releases)})"
    try:
        _kubectl("drain", node, selector, "--delete-emptydir-data", f"--timeout={seconds}s")
    except AssertionError:
        _kubectl("uncordon", node)
        raise


def _add(node: str) -> None:
    turn("node", "on", node)
    _kubectl("wait", "--for=create", f"node/{node}", "--timeout=2m")


def _remove(node: str) -> None:
    turn("node", "off", node)
    _kubectl("delete", "node", node)


def _kubectl(*arguments: str) -> None:
    answer = subprocess.run(["kubectl", *arguments], capture_output=True, text=True, timeout=330, check=False)
    assert answer.returncode == 0, answer.stderr
