"""The API behind one-time links: invitations and password resets. No call here signs anybody in."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.permissions import AllowAny
from rest_framework.response import Response

from anywhere.accounts import errors, invitation_links, invitations, password_reset
from anywhere.accounts.api.organization_serializers import OrganizationNameOut
from anywhere.accounts.api.serializers import OwnOrganizationOut, RoleField
from anywhere.accounts.models import Invitation, User
from anywhere.accounts.throttles import Attempts, CodeAttempts
from anywhere.lib.api.serializers import In, Out
from anywhere.lib.api.views import ApiRequest, ApiView


class LinkSecretIn(In):
    """A one-time link."""

    secret = serializers.CharField(max_length=200, help_text="The part of the link after `#`.")


class AcceptLinkIn(LinkSecretIn):
    """An invitation's link; with a name and a password for an address that has no account yet."""

    name = serializers.CharField(max_length=120, required=False, allow_blank=True)
    password = serializers.CharField(max_length=500, required=False, trim_whitespace=False)


class LinkedInvitationOut(Out):
    """What an invitation's link offers."""

    organization = OrganizationNameOut()
    email = serializers.EmailField()
    role = RoleField()
    invited_by = serializers.EmailField(source="invited_by.email")
    has_account = serializers.SerializerMethodField()

    def get_has_account(self, invitation: Invitation) -> bool:
        """Return whether the address has an account, which must be signed in to accept."""
        return User.objects.filter(email=invitation.email).exists()


class ResetMailIn(In):
    """The address of an account."""

    email = serializers.CharField(max_length=254)


class ResetMailOut(Out):
    """The same for every address, with or without an account."""

    can_mail = serializers.BooleanField(help_text="If false, ask an administrator of the portal for a link.")


class ResetPasswordIn(LinkSecretIn):
    """A reset link and the new password."""

    new_password = serializers.CharField(max_length=500, trim_whitespace=False)


class LinkView(ApiView):
    """An endpoint for people who may be unable to sign in."""

    permission_classes = [AllowAny]
    keep_answers = "no"


class InspectInvitationLink(LinkView):
    """The invitation behind a link."""

    authentication_classes = []

    @extend_schema(operation_id="invitations_inspect_link", request=LinkSecretIn, responses=LinkedInvitationOut)
    def post(self, request: ApiRequest) -> Response:
        """Return the invitation; the link stays valid."""
        return self.show(LinkedInvitationOut, invitation_links.invitation_of(self.read(LinkSecretIn)["secret"]))


class AcceptInvitationLink(LinkView):
    """Accepting an invitation by its link."""

    @extend_schema(operation_id="invitations_accept_link", request=AcceptLinkIn, responses=OwnOrganizationOut)
    def post(self, request: ApiRequest) -> Response:
        """Join the organization, as the signed-in account with the invited address or as a new account."""
        return self.show(OwnOrganizationOut, invitations.accept_link(request.user, **self.read(AcceptLinkIn)))


class RequestPasswordReset(LinkView):
    """Asking for a reset link."""

    authentication_classes = []

    @extend_schema(operation_id="password_reset_request", request=ResetMailIn, responses=ResetMailOut)
    def post(self, request: ApiRequest) -> Response:
        """Mail a link if the address has an account."""
        email, attempts = self.read(ResetMailIn)["email"], CodeAttempts(request, "password-reset")
        if wait := attempts.wait():
            raise errors.too_many_attempts(wait)
        attempts.wrong()  # every request counts
        return self.show(ResetMailOut, {"can_mail": password_reset.request_reset_mail(email)})


class ConfirmPasswordReset(LinkView):
    """Using a reset link."""

    authentication_classes = []

    @extend_schema(operation_id="password_reset_confirm", request=ResetPasswordIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Set the password; this revokes the account's tokens and ends its sessions."""
        person = password_reset.reset_password(**self.read(ResetPasswordIn))
        Attempts(request, person.email).succeeded()  # earlier guesses no longer delay the sign-in
        return Response(status=204)
