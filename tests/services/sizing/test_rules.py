"""The amounts that are advised, and the values that set them."""

from __future__ import annotations

import pytest

from services.sizing.rules import advice
from services.sizing.rules.advice import MIB, RequestFacts
from services.sizing.rules.blocks import Block, RenderedContainer, candidates

DAY = 86_400 // advice.STEP


@pytest.mark.parametrize(
    ("resource", "samples", "use"),
    [
        ("cpu", [None, None], None),
        ("cpu", [0.1] * DAY + [2.0] * 12, 0.1),  # a short burst
        ("cpu", [0.1] * DAY + [2.0] * 36, 2.0),
        ("cpu", [2.0] * (4 * DAY) + [0.1] * (4 * DAY), 0.1),  # old use has faded
        ("cpu", [2.0] * (6 * DAY) + [0.1] * (2 * DAY), 2.0),
        ("memory", [900.0, None] + [100.0] * (7 * DAY), 900.0),
    ],
)
def test_use_is_a_fading_percentile_of_cpu_and_the_peak_of_memory(resource, samples, use):
    assert advice.use_of(resource, samples) == use


@pytest.mark.parametrize(
    ("facts", "quantity"),
    [
        (RequestFacts("cpu", 1, 0.2), "230m"),
        (RequestFacts("cpu", 1, 0.7), None),
        (RequestFacts("cpu", 1, 0.95), None),
        (RequestFacts("cpu", 1, 1.5), "1800m"),
        (RequestFacts("cpu", 1, 0.0), "10m"),
        (RequestFacts("cpu", 0.01, 0.0), None),
        (RequestFacts("cpu", 0, 0.1), "120m"),
        (RequestFacts("cpu", 1, None), None),
        (RequestFacts("cpu", 1, 0.2, floor="No."), None),
        (RequestFacts("cpu", 1, 2, floor="No."), "2300m"),
        (RequestFacts("memory", 1024 * MIB, 550 * MIB), "640Mi"),
        (RequestFacts("memory", 4096 * MIB, 100 * MIB), "2Gi"),
        (RequestFacts("memory", 16 * MIB, 8 * MIB), None),
        (RequestFacts("memory", 1024 * MIB, 100 * MIB, killed_at=1024 * MIB), "1280Mi"),
        (RequestFacts("memory", 128 * MIB, None, killed_at=128 * MIB), "240Mi"),
        (RequestFacts("memory", 240 * MIB, 100 * MIB, killed_at=128 * MIB), None),
    ],
)
def test_a_request_changes_only_when_it_is_worth_a_restart(facts, quantity):
    assert advice.advise(facts)[0] == quantity


def test_only_values_that_can_hold_a_container_s_resources_are_candidates():
    values = {
        "resources": {}, "a.b": {"proxyResources": None}, "flat": {"resources": {"cpu": "1", "memory": "1Gi"}},
        "rbac": {"resources": ["pods"]}, "disk": {"resources": {"requests": {"storage": "1Gi"}}},
        "extraResources": {"one": {"kind": "ConfigMap"}}, "resourcesPreset": "nano",
        "clientProbe": {"resources": {"cpu": "5m", "memory": "64Mi"}},
    }  # fmt: skip
    assert [one.path for one in candidates(values)] == ["resources", "a\\.b.proxyResources", "flat.resources"]


def test_a_flat_block_raises_its_cpu_limit_with_the_request():
    container = RenderedContainer("Deployment", "web", "web", {"requests": {"cpu": "100m"}, "limits": {"cpu": "200m"}})
    block = Block("resources", {"cpu": "100m", "cpuLimit": "200m"}, (container,))
    assert block.patch({"cpu": "230m"}) == {"resources": {"cpu": "230m", "cpuLimit": "230m"}}
    assert block.patch({"cpu": "50m"}) == {"resources": {"cpu": "50m"}}
    assert block.followers("memory") == []
