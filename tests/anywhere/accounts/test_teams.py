"""A member has the highest role that an owner, a team or a sign-on provider gives."""

from __future__ import annotations

import pytest

from anywhere.accounts import memberships
from anywhere.accounts.access import role_of
from anywhere.accounts.models import Role
from tests.support import factories

pytestmark = pytest.mark.django_db
TEAMS, MEMBERS = "/api/v1/organizations/acme/teams/", "/api/v1/organizations/acme/members/"


@pytest.fixture
def cast():
    alice, bob = factories.user(), factories.user()
    return factories.organization("acme", owner=alice, viewer=bob), factories.client(alice), alice, bob


def team(client, role, person):
    return f"{TEAMS}{client.post(TEAMS, {'name': role, 'role': role, 'members': [person.email.upper()]}).json()['id']}/"


def test_a_role_follows_the_teams_and_falls_back_to_the_direct_one(cast):
    acme, client, _, bob = cast
    members, owners = team(client, "member", bob), team(client, "owner", bob)
    shown = client.get(f"{MEMBERS}{bob.memberships.get().pk}/").json()
    assert (shown["role"], [source["role"] for source in shown["sources"]]) == ("owner", ["viewer", "member", "owner"])
    client.patch(owners, {"members": []})
    assert role_of(bob, acme) == Role.MEMBER
    assert client.patch(members, {"role": "operator"}).json()["members"] == [bob.email]
    assert role_of(bob, acme) == Role.OPERATOR
    client.delete(members)
    assert role_of(bob, acme) == Role.VIEWER


def test_no_change_of_a_team_takes_the_last_owner(cast):
    acme, client, alice, _ = cast
    acme.memberships.create(user=factories.user(is_active=False), role=Role.OWNER)
    owners = team(client, "owner", alice)
    assert client.patch(f"{MEMBERS}{alice.memberships.get().pk}/", {"role": "viewer"}).json()["role"] == "owner"
    refused = [client.patch(owners, {"members": []}), client.patch(owners, {"role": "member"}), client.delete(owners)]
    assert {response.json()["code"] for response in refused} == {"member.last_owner"}
    assert role_of(alice, acme) == Role.OWNER


def test_a_team_keeps_nobody_whom_the_provider_removed(cast):
    acme, client, *_ = cast
    carol = factories.user()
    memberships.grant(acme, carol, "sso:1", Role.VIEWER)
    owners = team(client, "owner", carol)
    assert memberships.grant(acme, carol, "sso:1", Role.MEMBER).role == Role.OWNER
    memberships.grant(acme, carol, "sso:1", None)
    assert (role_of(carol, acme), client.get(owners).json()["members"]) == (None, [])


def test_a_team_refuses_strangers_and_a_taken_name(cast):
    acme, client, _, bob = cast
    team(client, "member", bob)
    assert client.post(TEAMS, {"name": "MEMBER", "role": "viewer"}).json()["code"] == "team.name_taken"
    with_stranger = {"name": "new", "role": "owner", "members": [bob.email, factories.user().email]}
    assert client.post(TEAMS, with_stranger).json()["code"] == "team.not_members"
    assert (acme.teams.count(), role_of(bob, acme)) == (1, Role.MEMBER)
