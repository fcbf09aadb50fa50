"""Authentication for runs of trusted CI jobs, accepted only by the publishing endpoints."""

from __future__ import annotations

from typing import Any

from django.utils import timezone
from drf_spectacular.extensions import OpenApiAuthenticationExtension
from rest_framework.authentication import BaseAuthentication, SessionAuthentication, get_authorization_header
from rest_framework.exceptions import AuthenticationFailed
from rest_framework.request import Request

from anywhere.accounts.models import User
from anywhere.accounts.tokens import TokenAuthentication, digest
from catalog.models import PublishToken
from catalog.publishing.trusted_jobs import TOKEN_PREFIX, is_owner


class PublishTokenAuthentication(BaseAuthentication):
    """Authenticates with a CI run's publish token, which must belong to the provider in the URL."""

    def authenticate(self, request: Request) -> tuple[User, PublishToken] | None:
        """Return (the owner who trusts the job, the token), or None for other token types; 401 if it has expired."""
        given = get_authorization_header(request).partition(b" ")[2].decode("latin-1")
        if not given.startswith(TOKEN_PREFIX):
            return None
        slug = request.parser_context["kwargs"]["slug"]
        rows = PublishToken.objects.select_related("job__provider", "job__created_by")
        found = rows.filter(digest=digest(given), expires_at__gt=timezone.now(), job__provider__slug=slug).first()
        if found is None or not is_owner(found.job):
            raise AuthenticationFailed("The token has expired, or is not valid for this provider.")
        return found.job.created_by, found

    def authenticate_header(self, request: Request) -> str:
        """Return the WWW-Authenticate header of a 401 response."""
        return 'Bearer realm="anywhere"'


PUBLISHERS = [PublishTokenAuthentication, TokenAuthentication, SessionAuthentication]


class PublishTokenScheme(OpenApiAuthenticationExtension):  # type: ignore[no-untyped-call]
    """Describes `Authorization: Bearer awp_…`."""

    target_class = PublishTokenAuthentication
    name = "publish_token"

    def get_security_definition(self, auto_schema: Any) -> dict[str, str]:
        """Return the OpenAPI security scheme."""
        return {"type": "http", "scheme": "bearer"}
