"""Which values of a chart set the resources of which containers. Pure.

A block is a value named `resources`, as Kubernetes writes it or flat: {cpu, cpuLimit, memory}. Its containers are found
by rendering the chart with a marker, a CPU request that no other container has, in each block.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import count
from typing import Any

from anywhere.kubernetes import kinds
from anywhere.kubernetes.objects import Raw, kind_of, mapping_at, mappings_at, name_of, text_at, value_at
from anywhere.lib import pod_resources, quantities
from catalog.rules.values import Values, find, overlay, path_of, put

MOST_BLOCKS = 100
PROBE_SIDECAR = "clientProbe"  # samples see it asleep, and miss what its short runs need
_NAME = re.compile(r"[-a-z0-9]{1,63}")  # names of containers become part of queries


@dataclass(frozen=True)
class RenderedContainer:
    """A container in the pods of a workload or job."""

    kind: str
    workload: str
    name: str
    resources: Raw

    def requested(self, resource: str) -> float:
        """Return its request in cores or bytes, 0 without one."""
        return float(pod_resources.requests({"containers": [{"resources": self.resources}]}).get(resource, 0))


@dataclass(frozen=True)
class Block:
    """A value that sets resources, with what it holds now and the containers that follow it."""

    path: str
    given: Raw
    containers: tuple[RenderedContainer, ...] = ()

    @property
    def is_flat(self) -> bool:
        """Return whether `cpu` and `memory` stand directly in it."""
        return "cpu" in self.given

    def requested(self, resource: str) -> float:
        """Return the request that it sets, else the one that the chart chose; 0 without one."""
        given = self.given.get(resource) if self.is_flat else value_at(self.given, "requests", resource)
        return _amount(given) or self.containers[0].requested(resource)

    def followers(self, resource: str) -> list[RenderedContainer]:
        """Return the containers that take this resource from it; another value may override a single resource."""
        is_set = not self.is_flat or resource in self.given
        return [one for one in self.containers if is_set and one.requested(resource) == self.requested(resource)]

    def memory_limit(self, values: Raw) -> float:
        """Return a container's limit with earlier values, or its request if it has none; 0 when that is not known."""
        if (find(values, self.path) or {}) == self.given:
            return _amount(self._limit("memory")) or self.requested("memory")
        return _amount(find(values, f"{self.path}.memory" if self.is_flat else f"{self.path}.limits.memory"))

    def patch(self, requests: Mapping[str, str]) -> Values:
        """Return the values that set these requests. A limit is raised to its request, and never lowered."""
        limits = {name: new for name, new in requests.items() if 0 < _amount(self._limit(name)) < _amount(new)}
        if self.is_flat:
            limit = {"cpuLimit": limits["cpu"]} if "cpu" in limits and "cpuLimit" in self.given else {}
            return put({}, self.path, {**requests, **limit})
        preset = {} if self.given else self.containers[0].resources  # a chart drops it once the block holds anything
        return put({}, self.path, overlay([preset, {"requests": requests}, {"limits": limits} if limits else {}]))

    def _limit(self, resource: str) -> Any:
        return value_at(self.containers[0].resources, "limits", resource)


def candidates(values: Raw, keys: tuple[str, ...] = ()) -> Iterator[Block]:
    """Yield the values that look like blocks, without their containers."""
    for key, value in values.items():
        if str(key).lower().endswith("resources") and (value is None or isinstance(value, Mapping)):
            given = value or {}
            is_standard = given.keys() <= {"requests", "limits", "claims"}
            if "cpu" in given or (is_standard and not value_at(given, "requests", "storage")):
                yield Block(path_of((*keys, key)), given)
                continue
        if isinstance(value, Mapping) and key != PROBE_SIDECAR:
            yield from candidates(value, (*keys, key))


def markers(blocks: Iterable[Block], objects: Sequence[Raw]) -> list[tuple[Block, str]]:
    """Return each block with a small CPU request that none of the rendered containers has."""
    taken = {one.requested("cpu") for one in _containers(objects)}
    free = (text for number in count(11) if _amount(text := f"{number}m") not in taken)
    return list(zip(list(blocks)[:MOST_BLOCKS], free, strict=False))


def probe(marked: Sequence[tuple[Block, str]]) -> Values:
    """Return the values that put each marker in its block."""
    return overlay([put({}, f"{one.path}.{'' if one.is_flat else 'requests.'}cpu", marker) for one, marker in marked])


def with_containers(marked: Sequence[tuple[Block, str]], plain: Sequence[Raw], probed: Sequence[Raw]) -> list[Block]:
    """Return the blocks that containers follow, given the objects as rendered without and with the markers."""
    cpu = {(one.kind, one.workload, one.name): one.requested("cpu") for one in _containers(probed)}
    containers, blocks = list(_containers(plain)), []
    for block, marker in marked:
        if own := tuple(one for one in containers if cpu.get((one.kind, one.workload, one.name)) == _amount(marker)):
            blocks.append(Block(block.path, block.given, own))
    return sorted(blocks, key=lambda block: (block.path.count("."), block.path))


def _containers(objects: Sequence[Raw]) -> Iterator[RenderedContainer]:
    for obj in objects:
        spec = kinds.pod_spec(obj)
        sidecars = [one for one in mappings_at(spec, "initContainers") if one.get("restartPolicy") == "Always"]
        for one in mappings_at(spec, "containers") + sidecars:
            if _NAME.fullmatch(name := text_at(one, "name")):
                yield RenderedContainer(kind_of(obj), name_of(obj), name, mapping_at(one, "resources"))


def _amount(quantity: Any) -> float:
    with suppress(ValueError, AttributeError):
        return quantities.number(quantity)
    return 0.0
