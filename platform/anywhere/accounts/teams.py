"""Teams: named groups of an organization's members, who have at least the team's role."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from django.db import IntegrityError

from anywhere.accounts import errors
from anywhere.accounts.access import found
from anywhere.accounts.actions import write_audit
from anywhere.accounts.memberships import changing_members, update_role
from anywhere.accounts.models import Membership, Organization, Role, Team, User
from anywhere.accounts.selectors import members_of

MAX_TEAMS = 200


def create_team(organization: Organization, actor: User, name: str, role: Role, members: Sequence[str] = ()) -> Team:
    """Create and return a team; `members` are addresses of the organization's members."""
    with changing_members(organization):
        if organization.teams.count() >= MAX_TEAMS:
            raise errors.too_many_teams(MAX_TEAMS)
        team = Team(organization=organization, name=name, role=role)
        _store(team, members, actor, "team.create")
    return team


def change_team(
    team: Team, actor: User, name: str = "", role: Role | None = None, members: Sequence[str] | None = None
) -> Team:
    """Change what is given and return the team; `members` replaces the whole list."""
    with changing_members(team.organization):
        current = found(Team.objects.filter(pk=team.pk))
        current.name, current.role = name or current.name, role or current.role
        _store(current, members, actor, "team.change")
    return current


def delete_team(team: Team, actor: User) -> None:
    """Delete the team. Its members stay in the organization, with the roles that they have without it."""
    with changing_members(team.organization):
        members = list(Membership.objects.filter(teams=team))
        write_audit(team.organization, actor, "team.delete", team)
        team.delete()
        _update_roles(members, actor)


def _store(team: Team, addresses: Sequence[str] | None, actor: User, action: str) -> None:
    try:
        team.save()
    except IntegrityError:
        raise errors.team_name_taken() from None
    before = set(team.members.select_related("user"))
    after = before if addresses is None else _members(team.organization, addresses)
    team.members.set(after)
    detail = {
        "role": Role(team.role).label,
        "added": sorted(member.user.email for member in after - before),
        "removed": sorted(member.user.email for member in before - after),
    }
    write_audit(team.organization, actor, action, team, detail)
    _update_roles(before | after, actor)


def _members(organization: Organization, addresses: Sequence[str]) -> set[Membership]:
    lowercase = {address.lower() for address in addresses}
    members = set(members_of(organization).filter(user__email__in=lowercase))
    if missing := lowercase - {member.user.email for member in members}:
        raise errors.not_members(sorted(missing))
    return members


def _update_roles(members: Iterable[Membership], actor: User) -> None:
    rows = Membership.objects.filter(pk__in=[member.pk for member in members])
    for member in rows.select_related("user", "organization").prefetch_related("teams"):
        update_role(member, member.granted, actor)
