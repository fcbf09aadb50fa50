"""API views for administrators of the portal: people, organizations and the mail server."""

from __future__ import annotations

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db.models import Prefetch, Q, QuerySet
from django.utils import timezone
from drf_spectacular.utils import OpenApiParameter, extend_schema
from rest_framework.response import Response

from anywhere.accounts import access, administration, mail, mail_settings, password_reset
from anywhere.accounts.api import administration_serializers as bodies
from anywhere.accounts.models import Membership, Organization, User
from anywhere.accounts.organization_removal import delete_organization
from anywhere.accounts.selectors import all_organizations, people
from anywhere.lib.api.serializers import EmptyIn, page_of
from anywhere.lib.api.views import ApiRequest, ApiView
from anywhere.lib.encryption import version_of

SEARCH = [OpenApiParameter("q", str, description="A part of the name, address or slug.")]


class AdministrationView(ApiView):
    """An endpoint that only administrators of the portal may use."""

    def check_permissions(self, request: Any) -> None:
        """Raise ForbiddenFault for everybody else, unless the method does not exist."""
        super().check_permissions(request)
        if request.method in self.allowed_methods:
            access.check_administrator(request.user)


def _people() -> QuerySet[User]:
    memberships = Membership.objects.select_related("organization").order_by("organization__slug")
    return people().prefetch_related(Prefetch("memberships", memberships))


def _person(id: UUID) -> User:
    return access.found(_people().filter(pk=id))


def _organization(slug: str) -> Organization:
    return access.found(all_organizations().filter(slug=slug).order_by("slug"))


class PortalPeople(AdministrationView):
    """All people of the portal."""

    is_paged = True
    ordering = ("email",)

    @extend_schema(operation_id="admin_people_list", parameters=SEARCH, responses=page_of(bodies.PortalPersonOut))
    def get(self, request: ApiRequest) -> Response:
        """Return a page of people, by address."""
        text = request.query_params.get("q", "")
        return self.page(_people().filter(Q(email__icontains=text) | Q(name__icontains=text)), bodies.PortalPersonOut)


class PortalPerson(AdministrationView):
    """One person's account."""

    @extend_schema(operation_id="admin_people_show", responses=bodies.PortalPersonOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the account."""
        return self.show(bodies.PortalPersonOut, _person(id))

    @extend_schema(operation_id="admin_people_change", request=bodies.ChangePersonIn, responses=bodies.PortalPersonOut)
    def patch(self, request: ApiRequest, id: UUID) -> Response:
        """Disable or enable the account, confirm its address, or set whether it is an administrator."""
        administration.change_person(_person(id), request.user, **self.read(bodies.ChangePersonIn))
        return self.show(bodies.PortalPersonOut, _person(id))


class PasswordResetLink(AdministrationView):
    """A password reset without mail."""

    keep_answers = "sealed"

    @extend_schema(operation_id="admin_people_reset_link", request=EmptyIn, responses=bodies.ResetLinkOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Return a one-time link to pass on to the person. Their password works until they use it."""
        self.read(EmptyIn)
        link = password_reset.create_reset_link(_person(id), request.user)
        expires_at = timezone.now() + timedelta(seconds=settings.PASSWORD_RESET_TIMEOUT)
        return self.show(bodies.ResetLinkOut, {"link": link, "expires_at": expires_at})


class PortalOrganizations(AdministrationView):
    """All organizations of the portal."""

    is_paged = True
    ordering = ("slug",)

    @extend_schema(
        operation_id="admin_organizations_list", parameters=SEARCH, responses=page_of(bodies.PortalOrganizationOut)
    )
    def get(self, request: ApiRequest) -> Response:
        """Return a page of organizations, by slug."""
        text = request.query_params.get("q", "")
        rows = all_organizations().filter(Q(slug__icontains=text) | Q(name__icontains=text))
        return self.page(rows, bodies.PortalOrganizationOut)


class PortalOrganization(AdministrationView):
    """One organization of the portal."""

    @extend_schema(operation_id="admin_organizations_show", responses=bodies.PortalOrganizationOut)
    def get(self, request: ApiRequest, org: str) -> Response:
        """Return the organization with its owners."""
        return self.show(bodies.PortalOrganizationOut, _organization(org))

    @extend_schema(operation_id="admin_organizations_delete", responses={204: None})
    def delete(self, request: ApiRequest, org: str) -> Response:
        """Delete an empty organization."""
        delete_organization(_organization(org), request.user)
        return Response(status=204)


class AppointOwner(AdministrationView):
    """The owner of an organization that has lost its last one."""

    @extend_schema(
        operation_id="admin_organizations_appoint_owner",
        request=bodies.AppointOwnerIn,
        responses=bodies.PortalOrganizationOut,
    )
    def post(self, request: ApiRequest, org: str) -> Response:
        """Make a person the owner; refused while the organization has an active one."""
        administration.appoint_owner(_organization(org), request.user, **self.read(bodies.AppointOwnerIn))
        return self.show(bodies.PortalOrganizationOut, _organization(org))


class LiftPersonLimits(AdministrationView):
    """The sign-up limits of a person."""

    @extend_schema(operation_id="admin_people_lift_limits", request=EmptyIn, responses=bodies.PortalPersonOut)
    def post(self, request: ApiRequest, id: UUID) -> Response:
        """Lift the limits of the person, and of the organizations that they own."""
        self.read(EmptyIn)
        administration.lift_limits(_person(id), request.user)
        return self.show(bodies.PortalPersonOut, _person(id))


class PortalMail(AdministrationView):
    """The server that sends invitations, password resets and alerts."""

    @extend_schema(operation_id="admin_mail_show", responses=bodies.PortalMailOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the mail server, if there is one."""
        server, is_from_environment = mail.server(), bool(settings.MAIL_SERVER.host)
        version = version_of(server.password_blob if server and not is_from_environment else None)
        body = {"server": server, "is_from_environment": is_from_environment, "secrets_version": version}
        return self.show(bodies.PortalMailOut, body)

    @extend_schema(operation_id="admin_mail_set", request=bodies.MailServerIn, responses=bodies.PortalMailOut)
    def put(self, request: ApiRequest) -> Response:
        """Set the mail server; no restart is needed."""
        mail_settings.set_mail_server(request.user, **self.read(bodies.MailServerIn))
        return self.get(request)

    @extend_schema(operation_id="admin_mail_remove", responses={204: None})
    def delete(self, request: ApiRequest) -> Response:
        """Remove the mail server."""
        mail_settings.remove_mail_server(request.user)
        return Response(status=204)


class PortalMailTest(AdministrationView):
    """A test of the mail server."""

    keep_answers = "no"

    @extend_schema(operation_id="admin_mail_test", request=bodies.MailTestIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Send a mail now; a refusal has the server's reason."""
        mail_settings.send_test_mail(self.read(bodies.MailTestIn).get("to", request.user.email))
        return Response(status=204)
