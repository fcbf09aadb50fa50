"""An adopted release that is assigned a plan keeps its values."""

import pytest

from catalog.rules.values import merge
from services.adoption.rules import lost_objects, with_defaults_over_plan

CHART = {"replicas": 1, "resources": {"cpu": "100m", "memory": "1Gi"}, "labels": {}}


@pytest.mark.parametrize(
    "plan", [{}, {"replicas": 3}, {"resources": {"cpu": "2"}, "size": "9Gi"}, {"labels": {"a": "b"}}]
)
@pytest.mark.parametrize("values", [{}, {"replicas": 2}, {"resources": {"cpu": "1"}}, {"labels": None}, {"other": 5}])
def test_splitting_values_into_plan_and_overrides_gives_the_same_result(plan, values):
    alone = merge([("chart", CHART), ("person", values)]).values
    both = merge([("chart", CHART), ("plan", plan), ("person", with_defaults_over_plan(values, plan, CHART))]).values
    assert {k: v for k, v in both.items() if v is not None} == {k: v for k, v in alone.items() if v is not None}


def test_a_kept_object_and_a_job_that_is_run_again_are_not_lost():
    kept = {"kind": "Secret", "metadata": {"name": "a", "annotations": {"helm.sh/resource-policy": "keep"}}}
    first, second = ({"kind": "Job", "metadata": {"name": f"migrate-{number}"}} for number in (1, 2))
    assert lost_objects([kept, first], [second], "shop") == []
    assert lost_objects([kept, first], [], "shop") == ["Job migrate-1"]
