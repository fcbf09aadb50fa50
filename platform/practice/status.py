"""Kubernetes Status responses for success and failure."""

from __future__ import annotations

from typing import Any

from practice.kinds import Obj, ServedResource


class ApiError(Exception):
    """An error with the Kubernetes API's status code, reason and message."""

    def __init__(self, code: int, reason: str, message: str, details: Obj | None = None) -> None:
        super().__init__(message)
        self.code, self.reason, self.message, self.details = code, reason, message, details or {}

    def body(self) -> Obj:
        """Return the Status document of this error."""
        return {
            "kind": "Status",
            "apiVersion": "v1",
            "metadata": {},
            "status": "Failure",
            "message": self.message,
            "reason": self.reason,
            "details": self.details,
            "code": self.code,
        }


def _details(resource: ServedResource, name: str, **more: Any) -> Obj:
    details: Obj = {"name": name, "kind": resource.plural}
    if resource.group:
        details["group"] = resource.group
    return details | more


def not_found(resource: ServedResource, name: str) -> ApiError:
    """Return a 404 error for a missing object."""
    return ApiError(404, "NotFound", f'{resource.key} "{name}" not found', _details(resource, name))


def no_such_path() -> ApiError:
    """Return a 404 error for an unknown path."""
    return ApiError(404, "NotFound", "the server could not find the requested resource")


def already_exists(resource: ServedResource, name: str) -> ApiError:
    """Return a 409 error for a name that is taken."""
    return ApiError(409, "AlreadyExists", f'{resource.key} "{name}" already exists', _details(resource, name))


def conflict(resource: ServedResource, name: str, why: str = "") -> ApiError:
    """Return a 409 error for a write on an outdated version."""
    why = why or "the object has been modified; please apply your changes to the latest version and try again"
    return ApiError(
        409, "Conflict", f'Operation cannot be fulfilled on {resource.key} "{name}": {why}', _details(resource, name)
    )


def forbidden(resource: ServedResource, name: str, why: str) -> ApiError:
    """Return a 403 error with the admission's message."""
    return ApiError(403, "Forbidden", f'{resource.key} "{name}" is forbidden: {why}', _details(resource, name))


def invalid(resource: ServedResource, name: str, causes: list[tuple[str, str, str]]) -> ApiError:
    """Return a 422 error with one cause per (field, reason, message)."""
    texts = [f"{field}: {message}" for field, _, message in causes]
    text = texts[0] if len(texts) == 1 else "[" + ", ".join(texts) + "]"
    kind = f"{resource.kind}.{resource.group}" if resource.group else resource.kind
    details = {
        "name": name,
        "kind": resource.kind,
        "causes": [{"field": f, "reason": r, "message": m} for f, r, m in causes],
    }
    if resource.group:
        details["group"] = resource.group
    return ApiError(422, "Invalid", f'{kind} "{name}" is invalid: {text}', details)


def bad_request(message: str) -> ApiError:
    """Return a 400 error for a request that cannot be parsed."""
    return ApiError(400, "BadRequest", message)


def expired(requested: int, oldest: int) -> ApiError:
    """Return a 410 error for an expired resource version."""
    return ApiError(410, "Expired", f"too old resource version: {requested} ({oldest})")


def unauthorized() -> ApiError:
    """Return a 401 error for an unknown credential."""
    return ApiError(401, "Unauthorized", "Unauthorized")


def success(resource: ServedResource, name: str, uid: str) -> Obj:
    """Return the Status response of a completed deletion."""
    return {
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Success",
        "details": _details(resource, name, uid=uid),
    }
