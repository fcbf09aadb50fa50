"""In a namespace that organizations share, a package reads only the series of its own service."""

from __future__ import annotations

import pytest

from catalog.rules import promql
from services.metrics.rules import scoping

USED = 'max(kubelet_volume_stats_used_bytes{{namespace="shop", persistentvolumeclaim=~"{}"}})'


@pytest.mark.parametrize("claims", ["data-acme-orders-[0-9]+", "acme-orders-.*", "data-acme-orders-(a|b)"])
def test_a_prefixed_release_name_is_refused_only_if_another_service_has_it(claims):
    scoping.check(USED.format(claims), "shop", "orders", ["cache"])
    with pytest.raises(promql.ExpressionRefused, match="acme-orders"):
        scoping.check(USED.format(claims), "shop", "orders", ["cache", "acme-orders"])


def test_its_own_volumes_are_read_beside_a_service_with_a_similar_name():
    scoping.check(USED.format("data-orders-[0-9]+"), "shop", "orders", ["acme-orders", "acme-orders-eu"])
