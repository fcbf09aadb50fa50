"""The practice cluster has its own list of served kinds, as a real server does; it matches the registry."""

from __future__ import annotations

from anywhere.kubernetes.kinds import KINDS, Resource
from practice.kinds import BY_KEY

SERVED = {(one.group_version, one.kind): one for one in BY_KEY.values()}


def test_every_watched_kind_is_served():
    assert [kind.name for kind in KINDS if kind.watched and (kind.api_version, kind.name) not in SERVED] == []


def test_plurals_and_scopes_are_those_of_the_registry():
    both = [(kind, SERVED[key]) for kind in KINDS if (key := (kind.api_version, kind.name)) in SERVED]
    assert len(both) > 10
    for kind, served in both:
        assert kind.resource == Resource(served.group_version, served.plural, served.namespaced)
