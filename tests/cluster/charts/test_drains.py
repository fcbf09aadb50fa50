"""Every engine's replicated plan while the nodes are drained and replaced in turn, on volumes that are bound to a zone.

As in a cloud's upgrade, the next drain does not wait for the evicted pods to return: only the disruption budgets do.
"""

from contextlib import ExitStack
from functools import partial

import pytest

from anywhere.alerts.rules.lifecycle import MIN_DURATION
from catalog.rules.values import holds
from services.core.rules.observing import probes
from services.verification.rules.ledger import figures
from tests.cluster.charts.ledger import Report, keep
from tests.cluster.charts.package_ledger import IMAGES, PAIRS, PackageLedger, values_for
from tests.cluster.charts.release import SLOW, Release, eventually, is_ready
from tests.support.bundled import definition_of

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("drains"),
    pytest.mark.alone,
    pytest.mark.images(*IMAGES),
    pytest.mark.usefixtures("on_cloud_disks"),
]
ALERT_SECONDS = MIN_DURATION.total_seconds()  # a probe that fails for longer pages somebody


def pods_of(release: Release) -> list:
    labels = f"app.kubernetes.io/instance={release.name}"
    return release.api.list_namespaced_pod(release.namespace, label_selector=labels).items


def uids(release: Release) -> set[str]:
    return {pod.metadata.uid for pod in pods_of(release)}


def probe(release: Release) -> bool:
    """Return whether the package's probe passes, which the portal runs during a maintenance."""
    definition, values = definition_of(release.chart.name), release.values()
    entry = probes.declared(definition, values)
    parts = [part for part in definition["nodes"] if holds(part, values)]
    part = next(part for part in parts if entry.get("component") in (None, part["component"]))
    pod = next(pod for pod in release.staying(part["component"]) if is_ready(pod))
    place = ("-n", release.namespace, "exec", pod.metadata.name, "-c", entry.get("container", part["container"]))
    answer = release.run(
        release.kubectl, *place, "--", *probes.command_of(entry, release.name, release.namespace, values)
    )
    if answer.returncode:
        print(answer.stderr)
    return answer.returncode == 0


@pytest.mark.timeout(SLOW)
@pytest.mark.parametrize("engines", PAIRS, ids="+".join)
def test_engines_take_writes_without_each_node_and_lose_none(api, release, drains, engines):
    nodes = [node.metadata.name for node in api.list_node(label_selector="type!=kwok").items if not node.spec.taints]
    releases = [release(engine, engine) for engine in engines]
    ledgers = [PackageLedger(made) for made in releases]
    with ExitStack() as stack:
        for made in releases:
            stack.enter_context(made.removed_afterwards())
            answer = made.apply(values_for(made.name), "standard")
            assert answer.returncode == 0, answer.stderr
        for ledger in ledgers:
            ledger.release.wait_for_all()
        for ledger in ledgers:
            ledger.start(nodes[0])
        for ledger in ledgers:
            ledger.wait_for_writes(10)
        before = {made.name: uids(made) for made in releases}

        for node in nodes:
            with drains.replaced(node, engines, seconds=300):
                for ledger in ledgers:
                    ledger.wait_for_writes(10)
                for made in releases:
                    eventually(partial(probe, made), f"the probe of {made.name} passes without {node}", ALERT_SECONDS)

        lost = {}
        for ledger, made in zip(ledgers, releases, strict=True):
            made.wait_for_all()
            assert not uids(made) & before[made.name], "a pod was not evicted"
            assert {*drains.successors.values()} <= {pod.spec.node_name for pod in pods_of(made)}
            ledger.wait_for_writes(10)
            found = figures(ledger.stop(), (), ledger.read())
            what = f"{made.name}, standard: each node drained"
            keep(Report(what, found["acknowledged"], None, found["lost"], None, found["pause_seconds"]))
            lost[made.name] = found["lost"]
        assert lost == dict.fromkeys(engines, 0)
