"""A post-renderer for Helm that leaves `spec.replicas` out of workloads that are scaled externally.

Helm runs it as a program of its own, between rendering and applying: it reads the manifests from stdin, writes them to
stdout and takes the workloads as arguments, each "Kind/name". Nothing of the portal is imported when it runs.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from pathlib import Path

import yaml

NAME = "unset-replicas"


def install(plugins: Path, workloads: Iterable[tuple[str, str]]) -> tuple[str, ...]:
    """Install this program as a Helm plugin and return the arguments that enable it."""
    from anywhere.helm import post_renderer

    named = [f"--post-renderer-args={kind}/{name}" for kind, name in sorted(workloads)]
    program = ["-I", str(Path(__file__).resolve())]
    return (*post_renderer.install(plugins, NAME, sys.executable, program), *named)


def without_replicas(manifests: str, workloads: set[str]) -> str:
    """Return the manifests byte for byte, except that `replicas` is removed from these workloads."""
    cuts = []
    for document in yaml.compose_all(manifests, Loader=yaml.SafeLoader):
        kind, name = _value(document, "kind"), _value(_value(document, "metadata"), "name")
        if isinstance(kind, yaml.ScalarNode) and isinstance(name, yaml.ScalarNode):
            if f"{kind.value}/{name.value}" in workloads:
                cuts += _place(_value(document, "spec"), "replicas")
    for start, end in reversed(cuts):
        manifests = manifests[:start] + manifests[end:]
    return manifests


def _value(node: yaml.Node | None, key: str) -> yaml.Node | None:
    pairs = node.value if isinstance(node, yaml.MappingNode) else []
    return next((value for name, value in pairs if name.value == key), None)


def _place(node: yaml.Node | None, key: str) -> list[tuple[int, int]]:
    """Return the (start, end) offsets of the text to cut to remove an entry from a mapping."""
    if not isinstance(node, yaml.MappingNode):
        return []
    index = next((i for i, (name, _) in enumerate(node.value) if name.value == key), None)
    if index is None:
        return []
    if index + 1 < len(node.value):
        return [(node.value[index][0].start_mark.index, node.value[index + 1][0].start_mark.index)]
    before = node.value[index - 1][1].end_mark.index if index else node.value[index][0].start_mark.index
    return [(before, node.value[index][1].end_mark.index)]


if __name__ == "__main__":
    sys.stdout.write(without_replicas(sys.stdin.read(), set(sys.argv[1:])))
