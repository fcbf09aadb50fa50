"""Container limits are substituted into a rule when Prometheus does not have them."""

from __future__ import annotations

from promql_parser import parse

from services.alerting.rules.memory_limits import METRIC, ContainerLimit, fill_in, limits_of

POD = {
    "metadata": {"name": "lab-0"},
    "spec": {"containers": [{"name": "jupyter", "resources": {"limits": {"memory": "1Gi"}}}, {"name": "beside"}]},
}
OTHER = ContainerLimit("lab-0", "istio-proxy", "memory", 5.0)


def test_the_limit_of_the_named_container_is_put_in():
    selector = f'{METRIC}{{namespace="n", pod=~"lab-[0-9]+", container="jupyter", resource="memory"}}'
    found = fill_in(f"max(used) / max({selector}) > 0.95", [*limits_of([POD]), OTHER])
    assert found.count("vector(1073741824.0)") == 1 and "vector(5.0)" not in found
    assert f"unless on () {selector}" in found, "what Prometheus has counts"
    parse(found)


def test_an_expression_is_unchanged_without_a_limit_or_with_a_range_or_offset():
    for text in (f'max({METRIC}{{container="none"}})', f"max_over_time({METRIC}{{}}[5m])", f"{METRIC}{{}} offset 5m"):
        assert fill_in(text, [OTHER]) == text
