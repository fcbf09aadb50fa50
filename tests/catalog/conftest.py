"""Every test of the catalogue has a chart cache of its own."""

import pytest


@pytest.fixture(autouse=True)
def _own_cache(settings, tmp_path):
    settings.CHART_CACHE = tmp_path / "charts"
