"""The applications that start slowly have a file of their own, so that a second worker takes them."""

import pytest

from tests.cluster.path.application_life import LARGE_APPLICATIONS, assert_keeps_what_was_entered

pytestmark = [pytest.mark.cluster, pytest.mark.release("applications")]


@pytest.mark.parametrize(
    "package", [pytest.param(stack, marks=pytest.mark.images(stack)) for stack in LARGE_APPLICATIONS]
)
def test_an_application_keeps_what_was_entered(aw, kubectl, store, name, forward, tmp_path, package):
    assert_keeps_what_was_entered(aw, kubectl, forward, package=package, name=name, folder=tmp_path)
