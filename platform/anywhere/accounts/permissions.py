"""The default permission of API views."""

from __future__ import annotations

from typing import Any

from rest_framework.permissions import SAFE_METHODS, IsAuthenticated

from anywhere.accounts import access

ACCOUNT = "/api/v1/account/"
PERSONAL = (ACCOUNT, "/api/v1/auth/", "/api/v1/invitations/")


class IsSignedIn(IsAuthenticated):
    """Admits people. Keeps service accounts from endpoints that look nothing up, where no scope would be checked."""

    def has_permission(self, request: Any, view: Any) -> bool:
        """Return whether somebody is signed in; raise TokenNotAllowed for a service account out of place."""
        if not super().has_permission(request, view):
            return False
        is_personal = request.path_info.startswith(PERSONAL) and request.path_info != ACCOUNT
        if is_personal or (request.method not in SAFE_METHODS and not view.kwargs):
            access.check_person(request.user)
        return True
