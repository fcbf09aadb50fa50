"""Passwords stay the same across applies, also when another tool creates the service."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.release import LOOKING, Release

pytestmark = [pytest.mark.cluster, pytest.mark.release("valkey")]


@pytest.fixture(scope="module")
def cache(release: Callable[[str, str], Release]) -> Release:
    """Return the shared release: one server with a generated password."""
    made = release("cache", "valkey")
    made.bring_up()
    return made


def kept(made: Release) -> tuple[dict[str, str], dict[str, str], list[str]]:
    """Return a release's passwords, its binding and its pods."""
    return made.secret("auth"), made.binding(), [pod.metadata.uid for pod in made.pods()]


def test_passwords_stay_when_another_tool_applies_what_helm_renders(release: Callable[[str, str], Release]) -> None:
    """Requires rendering with cluster lookups; without them, each render generates new passwords."""
    plain = release("plain", "valkey")
    plain.apply_as_others(plain.rendered(None, "small", *LOOKING))
    plain.wait_for_all()
    before = kept(plain)
    assert len(before[0]["password"]) == 24
    for _ in range(2):
        plain.apply_as_others(plain.rendered(None, "small", *LOOKING))
        plain.wait_for_all()
        assert kept(plain) == before
    assert plain.rendered() != plain.rendered()


@pytest.mark.parametrize("server_side", ["true", "false", "true"])
def test_passwords_stay_over_upgrades_with_each_apply_method(cache: Release, server_side: str) -> None:
    before = kept(cache)
    plan = cache.chart / "plans/small.yaml"
    forced = ["--force-conflicts"] if server_side == "true" else []
    answer = cache.run(
        cache.helm, "upgrade", cache.name, cache.chart, "-n", cache.namespace, "-f", plan,
        f"--server-side={server_side}", *forced,
    )  # fmt: skip
    assert answer.returncode == 0, answer.stderr
    cache.wait_for_all()
    assert kept(cache) == before
