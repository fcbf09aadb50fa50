"""Errors that any endpoint can return, and their rendering outside a view."""

from __future__ import annotations

from django.http import HttpResponse, JsonResponse

from anywhere.lib.errors import AppError, PlatformFault, UserFault

CONTENT_TYPE = "application/problem+json"


class InvalidRequest(UserFault):
    """The body or the query has a wrong value; `fields` says which."""

    code = "request.invalid"
    title = "Some values are invalid"


class UnknownField(UserFault):
    """The body has a field that this endpoint does not accept."""

    code = "request.unknown_field"
    title = "Unknown field"


class UnknownParameter(UserFault):
    """The query has a parameter that this endpoint does not accept; the detail lists the accepted parameters."""

    code = "request.unknown_parameter"
    title = "Unknown parameter"


class RequestTooLarge(UserFault):
    """The body exceeds the size limit of this endpoint."""

    code = "request.too_large"
    http_status = 413
    title = "The request is too large"


class SignInNeeded(UserFault):
    """Nobody is signed in, or the token is not valid."""

    code = "auth.sign_in_needed"
    http_status = 401
    title = "Sign in first"


class CsrfFailed(UserFault):
    """The browser's request lacks a valid CSRF token, which shows that it came from the portal's own pages."""

    code = "auth.csrf_failed"
    http_status = 403
    title = "The request did not come from this portal's pages"


class TooManyRequests(UserFault):
    """Too many requests in a short time."""

    code = "request.too_many"
    http_status = 429
    title = "Too many requests"


class RateLimited(TooManyRequests):
    """The caller has used up its requests of this minute. Nothing was done; repeat the request after `Retry-After`."""

    code = "request.rate_limited"


class DatabaseUnavailable(PlatformFault):
    """The database does not answer."""

    code = "portal.database_unavailable"
    http_status = 503
    title = "The portal cannot reach its database"
    retryable = True


def as_response(error: AppError) -> HttpResponse:
    """Return the problem response outside a view (middleware, error pages)."""
    return JsonResponse(error.problem(), status=error.http_status, content_type=CONTENT_TYPE)
