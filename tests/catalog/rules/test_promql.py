"""A package's expression reads one namespace only, and one release where organizations share the namespace."""

from __future__ import annotations

import time
from pathlib import Path

import pytest
import yaml

from catalog.rules import promql

ROOT = Path(__file__).parents[3]
BUNDLED = [
    (path.parent.parent.name, query["expression"])
    for path in sorted(ROOT.glob("helm-charts/*/monitoring/dashboard.yaml"))
    for panel in yaml.safe_load(path.read_text())["panels"]
    for query in panel["queries"]
]
OWN = 'up{namespace="shop"}'


def test_bundled_expressions_are_taken_also_in_a_shared_namespace():
    assert len(BUNDLED) > 50
    for chart, expression in BUNDLED:
        filled = expression.replace("$namespace", "shop").replace("$release", "web")
        promql.check(filled, "shop", "web")
        assert chart and expression != filled


@pytest.mark.parametrize(
    "expression",
    [
        "up", 'up{namespace="bank"}', 'up{namespace=~"shop"}', 'up{namespace=~"shop|bank"}', 'up{namespace!="bank"}',
        f"{OWN} or up", f"{OWN} + on() group_left up", f"topk(scalar(count(up)), {OWN})", f"info({OWN})",
        'up{namespace="shop" or namespace="bank"}', '{__name__="up"}', "up{namespace='bank'}", "up{namespace=`shop`}",
        f"{OWN} # comment", 'up{namespace="sh\\x6fp"}', "rate(up[5m])", "sum(up", "", f"{OWN} offset",
        "count_over_time(up[1h:1m])",
    ],
)  # fmt: skip
def test_an_expression_that_may_read_another_namespace_is_refused(expression):
    with pytest.raises(promql.ExpressionRefused):
        promql.check(expression, "shop")


@pytest.mark.parametrize(
    "matcher",
    [
        "", 'pod=~".*"', 'pod=~"web.*"', 'pod=~"web-?b.*"', 'pod=~"web-0|other-0"', 'pod!="web-0"', 'pod!~"web-0"',
        'pod=~"(web-0|other-0)"', 'container=~"web-0"', 'persistentvolumeclaim=~"data-.*"', 'pod=~"web-0)|(other"',
    ],
)  # fmt: skip
def test_where_organizations_share_a_namespace_a_selector_names_the_release(matcher):
    expression = f'up{{namespace="shop", {matcher}}}' if matcher else OWN
    promql.check(expression, "shop")
    with pytest.raises(promql.ExpressionRefused):
        promql.check(expression, "shop", "web")


def test_long_and_deep_expressions_are_refused_at_once():
    began = time.process_time()
    for expression in (f"{OWN} + " * 300 + OWN, "-" * 300 + OWN, "(" * 300 + OWN + ")" * 300, OWN + " " * 3000):
        with pytest.raises(promql.ExpressionRefused):
            promql.check(expression, "shop")
    assert time.process_time() - began < 0.5


@pytest.mark.parametrize(
    ("written", "confined"),
    [
        ("up == 0", 'up{namespace="shop"} == 0'),
        ('up{job="a b{c"} < 1', 'up{namespace="shop", job="a b{c"} < 1'),
        ("sum by (pod) (rate(hits_total{}[5m] offset 1h))",
         'sum by (pod) (rate(hits_total{namespace="shop"}[5m] offset 1h))'),
        ("sum(a) without (pod) / on (pod) group_left (node) b", None),
        ("a and ON(pod) b unless c > 1e3 or vector(0) > bool 1", None),
        ('{__name__=~"a|b"} > Inf', '{namespace="shop", __name__=~"a|b"} > Inf'),
        ("max_over_time(a[1h:1m] @ end())", None),
    ],
)  # fmt: skip
def test_an_expression_without_a_namespace_gets_one_in_every_selector(written, confined):
    made = promql.confine(written, "shop")
    promql.check(made, "shop")
    assert confined in (None, made)


@pytest.mark.parametrize("written", ['up{namespace="bank"}', "info(up)", "up # {", "up{a='}'}"])
def test_a_confined_expression_never_reads_another_namespace(written):
    try:
        made = promql.confine(written, "shop")
        promql.check(made, "shop")
    except promql.ExpressionRefused:
        return
    assert made == 'up{namespace="shop", namespace="bank"}'  # matches no series


def test_the_sources_of_an_expression_are_its_selectors():
    expression = 'max(rate(a{namespace="shop", pod=~"x[.]y"}[5m])) > 1 or b{namespace="shop"} / b{namespace="shop"}'
    assert promql.sources(expression) == ['a{namespace="shop", pod=~"x[.]y"}', 'b{namespace="shop"}']
    assert promql.metrics(expression) == {"a", "b"}
