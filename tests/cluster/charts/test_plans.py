"""Plans with a shape of their own start with reduced resources and assigned user ids, and pass `helm test`.

test_promises.py installs the plan Small, and the conformance suite each engine's plan Standard. A plan that
differs from those only by amounts is not installed.
"""

import time
from collections.abc import Callable, Iterator, Mapping

import pytest
import yaml
from kubernetes import client

from tests.charts.chart import CHARTS, ROOT
from tests.cluster.catalogue import ENGINES, case
from tests.cluster.charts import model_client
from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.ledger import Healthy, keep
from tests.cluster.charts.release import SLOW, Release, eventually
from tests.cluster.charts.sizes import LESS, NOT_ALONE

pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("assigned_ids")]
INSTEAD = {
    "cassandra": [],  # each node takes minutes; conformance grows it, and test_cassandra_survives.py has the zones
    "job": ["small"],  # test_promises.py leaves it out
    "kafka": [],  # Large has more of the same brokers and controllers
    "object-store": [],  # test_object_store_survives.py changes it to Large
    "spark": [],  # test_spark_plans.py
    "spark-job": ["small"],  # the others have more of the same executors
    "valkey": [],  # test_valkey_cluster.py
}
# The parts of a plan that do not change its shape: its resources and its limits.
AMOUNTS = {"cpu", "memory", "size", "scratch", "maximum", "maxConnections"}


def leaves(values: Mapping, path: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], object]]:
    """Return the leaves of nested values, each with its path."""
    for key, value in values.items():
        if isinstance(value, Mapping):
            yield from leaves(value, (*path, key))
        else:
            yield (*path, key), value


def asked(chart: str, plan: str) -> dict[tuple[str, ...], object]:
    """Return the values of a plan, except its amounts."""
    plan_values = yaml.safe_load((ROOT / chart / "plans" / f"{plan}.yaml").read_text())
    return {way: value for way, value in leaves(plan_values) if way[-1] not in AMOUNTS}


def distinct_plans(chart: str) -> list[str]:
    """Return the plans of a chart that are installed here."""
    larger = {path.stem for path in (ROOT / chart / "plans").glob("*.yaml")} - {"small", "standard"}
    covered = asked(chart, "standard" if chart in ENGINES else "small")
    return INSTEAD.get(chart, [plan for plan in sorted(larger) if asked(chart, plan) != covered])


PLANS = [case(chart, plan) for chart in CHARTS if chart not in NOT_ALONE for plan in distinct_plans(chart)]


def grown(made: Release) -> bool:
    """Return whether every autoscaled workload has reached its minimum number of replicas."""
    apps, scaling = (each(made.api.api_client) for each in (client.AppsV1Api, client.AutoscalingV2Api))
    labels = f"app.kubernetes.io/instance={made.name}"
    wanted = {
        (item.spec.scale_target_ref.kind, item.spec.scale_target_ref.name): item.spec.min_replicas
        for item in scaling.list_namespaced_horizontal_pod_autoscaler(made.namespace, label_selector=labels).items
    }
    found = {
        (kind, item.metadata.name): item.status.ready_replicas or 0
        for kind, items in (
            ("Deployment", apps.list_namespaced_deployment(made.namespace, label_selector=labels).items),
            ("StatefulSet", apps.list_namespaced_stateful_set(made.namespace, label_selector=labels).items),
        )
        for item in items
    }
    return all(found.get(target, 0) >= least for target, least in wanted.items())


@pytest.fixture(scope="module")
def trained(release: Callable[[str, str], Release]) -> None:
    """Return the models that the model servers serve."""
    model_client.train(release("models", "model-server"), model_client.IMAGE)


@pytest.mark.parametrize(("chart", "plan"), PLANS)
def test_a_plan_starts_and_responds(
    chart: str, plan: str, release: Callable[[str, str], Release], request: pytest.FixtureRequest
) -> None:
    if chart == "model-server":
        request.getfixturevalue("trained")
    made = release(f"{plan}-{chart}", chart)
    started = time.monotonic()
    with made.removed_afterwards():
        made.bring_up(LESS[chart] | ASSIGNED, plan=plan, seconds=SLOW)
        eventually(lambda: grown(made), "as many as at least", SLOW)
        made.wait_for_all(SLOW)
        seconds = time.monotonic() - started
        live = dict(leaves(made.values()))
        expected = asked(chart, plan)
        assert {way: live.get(way) for way in expected} == expected
        assert_runs_with_assigned_ids(made)
    keep(Healthy(f"{chart}, plan {plan}", seconds))
