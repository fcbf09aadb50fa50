"""Errors of service accounts, CI runs and device sign-ins."""

from __future__ import annotations

from anywhere.lib.api.faults import TooManyRequests
from anywhere.lib.errors import ConflictFault, PlatformFault, UserFault


class RunNotTrusted(UserFault):
    """The token of a CI run does not let it publish, or act as a service account."""

    code = "publish.run_not_trusted"
    http_status = 403
    title = "This CI job is not trusted here"


def not_a_run_token() -> RunNotTrusted:
    """Return the error for a string that is not a CI run's OIDC token."""
    return RunNotTrusted("This is not an OIDC token of a CI job.")


def wrong_audience(audience: str) -> RunNotTrusted:
    """Return the error for a token issued for another audience."""
    return RunNotTrusted(f"The token is for another audience. Ask for one with the audience {audience}.")


def unknown_key(issuer: str) -> RunNotTrusted:
    """Return the error of a signature by a key that the issuer does not have."""
    return RunNotTrusted(f"The token is signed by a key that {issuer} does not have.")


def token_refused(reason: str) -> RunNotTrusted:
    """Return the error of a token that is expired, not signed by its issuer, or incomplete."""
    return RunNotTrusted(f"The token is invalid ({reason}). Get a new one in the same job.")


class IssuerNotReachable(PlatformFault):
    """The issuer's keys could not be read."""

    code = "publish.issuer_not_reachable"
    http_status = 502
    title = "The token's issuer cannot be reached"


def issuer_not_reachable(issuer: str, reason: str) -> IssuerNotReachable:
    """Return the error with the reason why the keys could not be fetched."""
    return IssuerNotReachable(f"{issuer}: {reason}")


def job_not_trusted(account: str, issuer: str, run: str) -> RunNotTrusted:
    """Return the error for a run that matches none of a service account's jobs, with the run's claims."""
    return RunNotTrusted(
        f"{account} trusts no job like this: issuer {issuer[:200]}, {run[:500]}. "
        "An owner can add it under Settings → Service accounts."
    )


def started_by_pull_request() -> RunNotTrusted:
    """Return the error for a run that presents the base branch, although a fork may have started it."""
    return RunNotTrusted("Runs on pull_request_target get no token, since any fork can start one. Deploy on push.")


class ServiceAccountConflict(ConflictFault):
    """The service account or its CI job exists already, or there are too many."""

    code = "service_account.conflict"
    title = "This cannot be added"


def name_taken() -> ServiceAccountConflict:
    """Return the error for a name that another service account of the organization has."""
    return ServiceAccountConflict.of_field("name", "This name is taken. Choose another.")


def job_exists() -> ServiceAccountConflict:
    """Return the error for a job that is trusted already."""
    return ServiceAccountConflict("This job is already trusted. Remove it first to give it other scopes.")


def too_many(things: str, limit: int) -> ServiceAccountConflict:
    """Return the error for one more than the limit."""
    return ServiceAccountConflict(f"The limit is {limit} {things}. Remove some first.")


class DeviceCodeInvalid(UserFault):
    """The code of `anywhere login` is wrong, used, denied or expired."""

    code = "auth.device_code_invalid"
    http_status = 404
    title = "The sign-in was not completed"


def unknown_code() -> DeviceCodeInvalid:
    """Return the error for the person who enters a code."""
    return DeviceCodeInvalid.of_field("code", "This code is wrong or has expired. Check it, or run the command again.")


def login_ended() -> DeviceCodeInvalid:
    """Return the error for the program that waits for its token."""
    return DeviceCodeInvalid("It was denied, or its code has expired. Run anywhere login again.")


def too_many_logins(seconds: int) -> TooManyRequests:
    """Return the error for an address with too many unanswered sign-ins."""
    return TooManyRequests("Too many sign-ins from this address are waiting. Retry later.", retry_after=seconds)
