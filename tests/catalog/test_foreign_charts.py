"""What publishing makes of charts that need a certain cluster or certain values, with the real Helm."""

from __future__ import annotations

import pytest

from catalog.actions import publish_archive
from catalog.models import Version
from tests.catalog.archives import CHART, chart
from tests.support import factories

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def _own_cache(settings, tmp_path):
    settings.CHART_CACHE = tmp_path / "charts"


def publish(files: dict[str, str], metadata: str = "", is_held: bool = False) -> Version:
    return publish_archive(factories.provider(), chart(dict(files), metadata=CHART + metadata), is_held=is_held)


@pytest.mark.parametrize("constraint", [">=1.28.0-0 <1.35.0-0", ">=1.37.0-0"])
def test_a_chart_is_rendered_for_a_kubernetes_that_it_allows(constraint):
    version = publish({"templates/NOTES.txt": "Hello."}, f"kubeVersion: '{constraint}'\n")
    assert version.plans[0]["requests"]["pods"] == 2
