"""The version of Kubernetes that a chart is rendered for."""

import pytest

from catalog.rules.kube_versions import nearest_allowed


@pytest.mark.parametrize(
    ("constraint", "version"),
    [
        ("", "v1.36.0"),
        (">= 1.19.x-0", "v1.36.0"),
        (">=1.28.0-0 <1.35.0-0", "v1.34.0"),
        (">=1.37.0-0", "v1.37.0"),
        (">1.36", "v1.37.0"),
        (">1.36.2", "v1.36.3"),
        ("1.28 - 1.31", "v1.31.0"),
        ("~1.30.4-gke.1 || 1.20.x", "v1.30.4"),
        (">=v1.25.0, <=v1.33.x", "v1.33.0"),
        (">=1.30 <1.20", "v1.36.0"),
        ("the newest", "v1.36.0"),
    ],
)
def test_the_nearest_allowed_version_is_taken(constraint: str, version: str) -> None:
    assert nearest_allowed("v1.36.0", constraint) == version
