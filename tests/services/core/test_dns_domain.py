"""A service's addresses keep the DNS domain that its chart was given."""

from __future__ import annotations

from typing import Any

import pytest

from anywhere.clusters.models import Cluster
from services.core.models import Service
from services.core.selectors.effective_values import dns_domain


@pytest.mark.parametrize(
    ("facts", "values", "domain"),
    [
        ({}, {}, "cluster.local"),
        ({"dns_domain": "old.test"}, {}, "old.test"),
        ({"dns_domain": "old.test"}, {"clusterDomain": "own.test"}, "own.test"),
    ],
)
def test_a_change_of_the_cluster_does_not_reach_it(facts: dict[str, Any], values: dict[str, Any], domain: str) -> None:
    assert dns_domain(Service(cluster=Cluster(dns_domain="new.test"), cluster_facts=facts, values=values)) == domain
