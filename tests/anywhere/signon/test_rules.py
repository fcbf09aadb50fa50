"""Groups in the shapes that providers send."""

from __future__ import annotations

import pytest

from anywhere.signon.rules import groups_of, roles_of


@pytest.mark.parametrize(
    ("id_token", "userinfo", "claim", "groups"),
    [
        ({"groups": ["a"]}, {"groups": ["b"]}, "groups", ["a", "b"]),
        ({"groups": "only one"}, {}, "groups", ["only one"]),
        ({"realm_access": {"roles": ["a"]}}, {}, "realm_access.roles", ["a"]),
        ({"https://example.com/groups": ["a"]}, {}, "https://example.com/groups", ["a"]),
        ({"sub": "1"}, {}, "groups", []),
        ({"_claim_names": {"groups": "src1"}}, {}, "groups", None),
        ({"_claim_names": {"groups": "src1"}}, {}, "roles", []),
        ({}, {"sub": "1"}, "groups", None),
    ],
)
def test_groups_are_read_or_known_to_be_withheld(id_token, userinfo, claim, groups):
    assert groups_of(id_token, userinfo, claim) == groups


def test_the_highest_role_of_each_organization_counts():
    mappings = [("ops", "a", 20), ("*", "a", 10), ("*", "b", 10), ("Ops", "b", 30)]
    assert roles_of(["ops"], mappings) == {"a": 20, "b": 10}
