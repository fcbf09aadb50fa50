"""Additions to every endpoint in the OpenAPI document: problem responses, idempotency keys, pagination parameters."""

from __future__ import annotations

from typing import Any

from django.apps import apps
from drf_spectacular.openapi import AutoSchema
from drf_spectacular.utils import OpenApiParameter

from anywhere.lib.api.faults import CONTENT_TYPE
from anywhere.lib.api.parameters import PAGE
from anywhere.lib.api.serializers import In, Out, PartialIn, ProblemOut

KEY = OpenApiParameter(
    "Idempotency-Key",
    {"type": "string", "minLength": 1, "maxLength": 200, "pattern": "^[ -~]+$"},
    OpenApiParameter.HEADER,
    description="The same key with the same body replays the first response, for 24 hours.",
)
IF_MATCH = OpenApiParameter(
    "If-Match",
    str,
    OpenApiParameter.HEADER,
    description="The ETag of this resource or, for an action, of its parent resource. If the ETag has changed, the "
    "response is 412.",
)


class Schema(AutoSchema):
    """Adds the problem response to each endpoint, and the Idempotency-Key header where it is accepted."""

    def get_override_parameters(self) -> list[Any]:
        """Add the If-Match, Idempotency-Key and pagination parameters where they apply."""
        found = list(super().get_override_parameters())
        if hasattr(self.view, "takes_if_match") and self.view.takes_if_match(self.method):
            found.append(IF_MATCH)
        keyed = getattr(self.view, "keyed_methods", ("POST",))
        if self.method in keyed and getattr(self.view, "keep_answers", "no") != "no":
            found.append(KEY)
        if self.method == "GET" and getattr(self.view, "is_paged", False):
            found += PAGE
        return found

    def get_tags(self) -> list[str]:
        """Return the `api_tag` of the view's app, or else its package: generated clients are named after tags."""
        module = self.view.__module__
        package = module.removeprefix("anywhere.").partition(".")[0]
        return [getattr(apps.get_containing_app_config(module), "api_tag", package)]

    def _get_serializer_name(self, serializer: Any, direction: Any, bypass_extensions: bool = False) -> str:
        """Return the component's name: the class without `Out` or `In`."""
        name: str = super()._get_serializer_name(serializer, direction, bypass_extensions)
        plain = serializer.child if hasattr(serializer, "child") else serializer
        for kind, suffix in ((Out, "Out"), (In, "In")):
            if isinstance(plain, kind) or (isinstance(plain, type) and issubclass(plain, kind)):
                return name.replace(f"{suffix}Request", "Request").removesuffix(suffix)
        return name

    def _map_basic_serializer(self, serializer: Any, direction: Any) -> Any:
        """Return a serializer's schema; for request bodies, forbid unknown fields and empty partial updates."""
        describe: Any = super()._map_basic_serializer
        schema = describe(serializer, direction)
        if isinstance(serializer, PartialIn):
            schema = schema | {"minProperties": 1}
        is_closed = isinstance(serializer, In) and not serializer.takes_more
        return schema | {"additionalProperties": False} if is_closed else schema

    def _get_response_bodies(self, direction: Any = "response") -> Any:
        bodies = super()._get_response_bodies(direction)
        make: Any = self._get_response_for_code
        bodies["default"] = make(ProblemOut, "default", media_types=[CONTENT_TYPE])
        bodies["default"]["description"] = "A refusal, with a stable code."
        return bodies
