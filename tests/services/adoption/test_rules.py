"""An adopted release that is assigned a plan keeps its values."""

import pytest

from catalog.rules.values import merge
from services.adoption.rules import with_defaults_over_plan

CHART = {"replicas": 1, "resources": {"cpu": "100m", "memory": "1Gi"}, "labels": {}}


@pytest.mark.parametrize(
    "plan", [{}, {"replicas": 3}, {"resources": {"cpu": "2"}, "size": "9Gi"}, {"labels": {"a": "b"}}]
)
@pytest.mark.parametrize("values", [{}, {"replicas": 2}, {"resources": {"cpu": "1"}}, {"labels": None}, {"other": 5}])
def test_splitting_values_into_plan_and_overrides_gives_the_same_result(plan, values):
    alone = merge([("chart", CHART), ("person", values)]).values
    both = merge([("chart", CHART), ("plan", plan), ("person", with_defaults_over_plan(values, plan, CHART))]).values
    assert {k: v for k, v in both.items() if v is not None} == {k: v for k, v in alone.items() if v is not None}
