"""API views for organizations and their members, invitations and audit trail."""

from __future__ import annotations

from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response

from anywhere.accounts import access, actions, invitations, memberships, places
from anywhere.accounts.api import organization_serializers as shapes
from anywhere.accounts.api.serializers import OwnOrganizationOut
from anywhere.accounts.models import Invitation, Membership, Organization
from anywhere.accounts.organization_removal import delete_organization
from anywhere.accounts.selectors import invitations_for, invitations_of, members_of, organizations_of
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView

InvitationPage = page_of(shapes.InvitationOut)


class Organizations(ApiView):
    """The current user's organizations."""

    is_paged = True
    ordering = ("slug",)

    @extend_schema(operation_id="organizations_list", responses=page_of(shapes.OrganizationOut))
    def get(self, request: ApiRequest) -> Response:
        """Return a page of organizations."""
        return self.page(organizations_of(request.user), shapes.OrganizationOut)

    @extend_schema(
        operation_id="organizations_create", request=shapes.OrganizationIn, responses={201: shapes.OrganizationOut}
    )
    def post(self, request: ApiRequest) -> Response:
        """Create an organization that the current user owns."""
        made = actions.create_organization(request.user, **self.read(shapes.OrganizationIn))
        return self.show(shapes.OrganizationOut, access.get_organization(request.user, made.slug), status=201)


class OneOrganization(ApiView):
    """One organization."""

    @extend_schema(operation_id="organizations_show", responses=shapes.OrganizationOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the organization."""
        return self.show(shapes.OrganizationOut, access.get_organization(request.user, org, applies_limit=True))

    @extend_schema(
        operation_id="organizations_change", request=shapes.ChangeOrganizationIn, responses=shapes.OrganizationOut
    )
    def patch(self, request: ApiRequest, org: str) -> Response:
        """Change the organization's name, who may open consoles, or whether an approval takes two people."""
        organization: Organization = access.get_organization(request.user, org, to="own")
        body = self.read(shapes.ChangeOrganizationIn)
        return self.show(shapes.OrganizationOut, actions.change_organization(organization, request.user, **body))

    @extend_schema(operation_id="organizations_delete", responses={204: None})
    def delete(self, request: ApiRequest, org: str) -> Response:
        """Delete an empty organization with its settings and history."""
        delete_organization(access.get_organization(request.user, org, to="own"), request.user)
        return Response(status=204)


class OrganizationMembers(ApiView):
    """The members of an organization."""

    is_paged = True
    ordering = ("created_at", "id")
    keep_answers = "sealed"

    @extend_schema(operation_id="members_list", responses=page_of(shapes.MemberOut))
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of members."""
        organization = access.get_organization(request.user, org)
        return self.page(members_of(organization), shapes.MemberOut)

    @extend_schema(operation_id="members_add", request=shapes.MemberIn, responses={201: shapes.MemberOut})
    def post(self, request: ApiRequest, org: str) -> Response:
        """Invite any address. `link` is shown only now; the invitation is also mailed if there is a mail server."""
        organization = access.get_organization(request.user, org, to="own")
        body = self.read(shapes.MemberIn)
        place = places.place_of(organization.pk, body.pop("environment", None))
        member, link = invitations.invite(organization, request.user, place=place, **body)
        return self.show(shapes.MemberOut, member, status=201, link=link)


class Member(ApiView):
    """One member of an organization, or one invited person."""

    def _member(self, request: ApiRequest, org: str, id: UUID, to: access.To) -> Membership | Invitation:
        organization = access.get_organization(request.user, org, to=to, applies_limit=True)
        if access.limit_of(request.user, organization):  # to see their own membership, and to leave
            if own := members_of(organization).filter(pk=id, user=request.user).first():
                return own
            access.check_unlimited(request.user, organization)
        invited = invitations_of(organization).filter(pk=id).first()
        return invited or access.found(members_of(organization).filter(pk=id))

    @extend_schema(operation_id="members_show", responses=shapes.MemberOut)
    def get(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Return the person with their role."""
        return self.show(shapes.MemberOut, self._member(request, org, id, "view"))

    @extend_schema(operation_id="members_change_role", request=shapes.RoleIn, responses=shapes.MemberOut)
    def patch(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Change the person's direct role or their limit; a team or a sign-on provider may still give a higher role."""
        member = self._member(request, org, id, "own")
        body = self.read(shapes.RoleIn)
        if "environment" in body:
            wanted = request.user, body.get("role"), places.place_of(member.organization_id, body["environment"])
            if isinstance(member, Invitation):
                return self.show(shapes.MemberOut, invitations.change_offered_access(member, *wanted))
            return self.show(shapes.MemberOut, memberships.change_access(member, *wanted))
        role = body["role"]
        if isinstance(member, Invitation):
            return self.show(shapes.MemberOut, invitations.change_offered_role(member, request.user, role))
        return self.show(shapes.MemberOut, memberships.change_role(member, request.user, role))

    @extend_schema(operation_id="members_remove", responses={204: None})
    def delete(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Remove the person, or withdraw the invitation; everybody may remove themselves."""
        member = self._member(request, org, id, "view")
        if isinstance(member, Invitation) or member.user != request.user:
            access.require(request.user, member.organization, "own")
        if isinstance(member, Invitation):
            invitations.withdraw(member, request.user)
        else:
            memberships.remove_member(member, request.user)
        return Response(status=204)


class InvitationLink(ApiView):
    """The one-time link of an invited person."""

    keep_answers = "sealed"

    @extend_schema(operation_id="members_renew_link", request=EmptyIn, responses=shapes.MemberOut)
    def post(self, request: ApiRequest, org: str, id: UUID) -> Response:
        """Replace the link, and mail the invitation again."""
        invitation = access.found(invitations_of(access.get_organization(request.user, org, to="own")).filter(pk=id))
        self.read(EmptyIn)
        renewed, link = invitations.renew_link(invitation, request.user)
        return self.show(shapes.MemberOut, renewed, link=link)


class OrganizationInvitations(ApiView):
    """The pending invitations of an organization."""

    is_paged = True

    @extend_schema(operation_id="organizations_invitations", responses=InvitationPage)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return a page of pending invitations, newest first."""
        return self.page(invitations_of(access.get_organization(request.user, org)), shapes.InvitationOut)


class Invitations(ApiView):
    """The current user's invitations."""

    is_paged = True

    @extend_schema(operation_id="invitations_list", responses=InvitationPage)
    def get(self, request: ApiRequest) -> Response:
        """Return a page of the invitations the person can answer, newest first."""
        return self.page(invitations_for(request.user), shapes.InvitationOut)


class OneInvitation(ApiView):
    """One invitation of the current user."""

    @extend_schema(operation_id="invitations_show", responses=shapes.InvitationOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the invitation with its organization and role."""
        return self.show(shapes.InvitationOut, access.found(invitations_for(request.user).filter(pk=id)))


class AcceptInvitation(ApiView):
    """Accepting an invitation."""

    @extend_schema(operation_id="invitations_accept", request=EmptyIn, responses=OwnOrganizationOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Become a member; return the organization with the person's role."""
        invitation = access.found(invitations_for(request.user).filter(pk=id))
        self.read(EmptyIn)
        return self.show(OwnOrganizationOut, invitations.accept(invitation, request.user))


class DeclineInvitation(ApiView):
    """Declining an invitation."""

    @extend_schema(operation_id="invitations_decline", request=EmptyIn, responses={204: None})
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Delete the invitation; the person does not become a member."""
        invitation = access.found(invitations_for(request.user).filter(pk=id))
        self.read(EmptyIn)
        invitations.decline(invitation, request.user)
        return Response(status=204)
