"""API views for signing up, and for its settings. No call here signs anybody in."""

from __future__ import annotations

from drf_spectacular.utils import extend_schema
from rest_framework.response import Response
from rest_framework.throttling import BaseThrottle

from anywhere.accounts.api.administration_views import AdministrationView
from anywhere.accounts.api.link_views import LinkSecretIn, LinkView
from anywhere.accounts.api.organization_serializers import OrganizationNameOut
from anywhere.accounts.sign_up_limits import LIMITS
from anywhere.lib.api.views import ApiRequest
from anywhere.signon import sign_up
from anywhere.signon.api import sign_up_serializers as bodies


class SignUp(LinkView):
    """Asking for an account."""

    authentication_classes = []

    @extend_schema(operation_id="sign_up_options", responses=bodies.VisitorOptionsOut)
    def get(self, request: ApiRequest) -> Response:
        """Return whether visitors can sign up and read the catalogue."""
        chosen = sign_up.current_settings()
        body = {"is_open": sign_up.is_open(chosen), "is_catalog_public": chosen.is_catalog_public}
        return self.show(bodies.VisitorOptionsOut, body)

    @extend_schema(operation_id="sign_up_request", request=bodies.SignUpIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Mail a link. The response is the same for an address that has an account."""
        sign_up.request_link(**self.read(bodies.SignUpIn), ip=BaseThrottle().get_ident(request) or "")
        return Response(status=204)


class InspectSignUpLink(LinkView):
    """The request behind a sign-up link."""

    authentication_classes = []

    @extend_schema(operation_id="sign_up_inspect", request=LinkSecretIn, responses=bodies.SignUpLinkOut)
    def post(self, request: ApiRequest) -> Response:
        """Return the link's address; the link stays valid."""
        return self.show(bodies.SignUpLinkOut, sign_up.link_of(**self.read(LinkSecretIn)))


class CompleteSignUp(LinkView):
    """Using a sign-up link."""

    authentication_classes = []

    @extend_schema(operation_id="sign_up_complete", request=bodies.CompleteSignUpIn, responses=OrganizationNameOut)
    def post(self, request: ApiRequest) -> Response:
        """Create the account, and return the organization that it owns."""
        return self.show(OrganizationNameOut, sign_up.complete(**self.read(bodies.CompleteSignUpIn)))


class PortalSignUp(AdministrationView):
    """Who may sign up, and whether visitors can read the catalogue."""

    @extend_schema(operation_id="admin_sign_up_show", responses=bodies.SignUpSettingsOut)
    def get(self, request: ApiRequest) -> Response:
        """Return the settings with their obstacles, the limits and the pending invitations."""
        body = {
            "chosen": sign_up.current_settings(),
            "obstacles": sign_up.obstacles(),
            "limits": LIMITS,
            "invitations": sign_up.pending_invitations(),
        }
        return self.show(bodies.SignUpSettingsOut, body)

    @extend_schema(
        operation_id="admin_sign_up_change", request=bodies.SignUpSettingsIn, responses=bodies.SignUpSettingsOut
    )
    def patch(self, request: ApiRequest) -> Response:
        """Change the settings. Sign-up cannot be turned on while there is an obstacle."""
        sign_up.change_settings(request.user, **self.read(bodies.SignUpSettingsIn))
        return self.get(request)


class InviteToSignUp(AdministrationView):
    """An invitation to an organization of one's own. It also works while sign-up is off."""

    keep_answers = "sealed"

    @extend_schema(
        operation_id="admin_sign_up_invite", request=bodies.NewAddressIn, responses=bodies.SignUpInvitationOut
    )
    def post(self, request: ApiRequest) -> Response:
        """Return a one-time link to pass on; with a mail server, the person also gets one by mail."""
        invitation, link = sign_up.invite(request.user, **self.read(bodies.NewAddressIn))
        return self.show(bodies.SignUpInvitationOut, {"link": link, "expires_at": invitation.expires_at})


class WithdrawSignUpInvitation(AdministrationView):
    """The end of an invitation to sign up."""

    @extend_schema(operation_id="admin_sign_up_withdraw", request=bodies.NewAddressIn, responses={204: None})
    def post(self, request: ApiRequest) -> Response:
        """Withdraw the invitation; its links stop working."""
        sign_up.withdraw(request.user, **self.read(bodies.NewAddressIn))
        return Response(status=204)
