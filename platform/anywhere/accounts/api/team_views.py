"""The API of teams."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.accounts import access, teams
from anywhere.accounts.api.serializers import RoleField
from anywhere.accounts.models import Team
from anywhere.accounts.selectors import teams_of
from anywhere.lib.api.serializers import In, Out, PartialIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView


class TeamOut(Out):
    """A team, whose members have at least its role."""

    id = serializers.UUIDField()
    name = serializers.CharField()
    role = RoleField()
    members = serializers.SerializerMethodField()

    def get_members(self, team: Team) -> list[str]:
        """Return the addresses of its members."""
        return sorted(member.user.email for member in team.members.all())


class TeamIn(In):
    """A new team. `members` are addresses of members of the organization."""

    name = serializers.CharField(max_length=80)
    role = RoleField()
    members = serializers.ListField(child=serializers.CharField(max_length=254), max_length=1000, required=False)


class ChangeTeamIn(TeamIn, PartialIn):
    """A team's new name, role, or whole list of members."""

    name = serializers.CharField(max_length=80, required=False)
    role = RoleField(required=False)


class OrganizationTeams(ApiView):
    """The teams of an organization."""

    is_paged = True
    ordering = ("name",)

    @extend_schema(operation_id="teams_list", responses=page_of(TeamOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of teams, by name."""
        return self.page(teams_of(access.get_organization(request.user, org)), TeamOut)

    @extend_schema(operation_id="teams_create", request=TeamIn, responses={201: TeamOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Create a team."""
        organization = access.get_organization(request.user, org, to="own")
        team = teams.create_team(organization, request.user, **self.read(TeamIn))
        return self.show(TeamOut, _team(request, org, team.pk, "view"), status=201)


class OneTeam(ApiView):
    """One team."""

    @extend_schema(operation_id="teams_show", responses=TeamOut)
    def get(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Return the team."""
        return self.show(TeamOut, _team(request, org, id, "view"))

    @extend_schema(operation_id="teams_change", request=ChangeTeamIn, responses=TeamOut)
    def patch(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Change the team; the roles of its members follow at once."""
        teams.change_team(_team(request, org, id, "own"), request.user, **self.read(ChangeTeamIn))
        return self.show(TeamOut, _team(request, org, id, "view"))

    @extend_schema(operation_id="teams_delete", responses={204: None})
    def delete(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Delete the team; its members stay in the organization."""
        teams.delete_team(_team(request, org, id, "own"), request.user)
        return Response(status=204)


def _team(request: ApiRequest, org: str, id: UUID, to: access.To) -> Team:
    return access.found(teams_of(access.get_organization(request.user, org, to=to)).filter(pk=id))
