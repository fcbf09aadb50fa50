"""The two kinds of serializer: `In` refuses unknown fields, `Out` is read-only."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, ClassVar

from rest_framework import serializers

from anywhere.lib.api.faults import UnknownField

DNS_LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"
NOT_TEXT = "This has to be text, in quotes."
NOT_A_FLAG = "This has to be true or false."
LENIENT_FLAGS = {"allow_insecure_tls", "delete_data", "force", "forget"}  # released versions accept 0 and 1 too


def _path(serializer: serializers.BaseSerializer[Any], name: str) -> str:
    parts = [name]
    node: Any = serializer
    while node is not None and node.field_name:
        parts.insert(0, node.field_name)
        node = node.parent
    return ".".join(parts)


def _wrong_type(field: serializers.Field[Any, Any, Any, Any], value: Any) -> str:
    """Return the error for a wrongly typed value that DRF would coerce, such as 1 for a string; else ""."""
    if isinstance(field, serializers.ListField) and isinstance(value, list):
        return next(filter(None, (_wrong_type(field.child, item) for item in value)), "")
    if isinstance(field, serializers.DictField) and isinstance(value, Mapping):
        return next(filter(None, (_wrong_type(field.child, item) for item in value.values())), "")
    if isinstance(field, serializers.BooleanField) and field.field_name not in LENIENT_FLAGS:
        return NOT_A_FLAG if type(value) in (int, float) else ""
    if isinstance(field, serializers.CharField) and isinstance(value, int | float):
        return NOT_TEXT
    if isinstance(field, serializers.IntegerField | serializers.FloatField) and isinstance(value, bool):
        return "This has to be a number."
    return ""


class In(serializers.Serializer[Any]):
    """The shape of a body. Unknown and read-only fields are refused with `request.unknown_field`, also nested ones.

    A number is refused where a string is expected. `takes_more` ignores unknown fields instead, for bodies that
    another program defines.
    """

    takes_more: ClassVar[bool] = False

    def to_internal_value(self, data: Any) -> Any:
        """Return the validated data."""
        if isinstance(data, Mapping):
            known = {name for name, field in self.fields.items() if not field.read_only}
            unknown = sorted(str(name) for name in data if name not in known)
            if unknown and not self.takes_more:
                fields = {_path(self, name): ["Unknown field."] for name in unknown}
                raise UnknownField(f"Remove {', '.join(name[:60] for name in unknown[:5])}.", fields=fields)
            wrong = {name: _wrong_type(field, data.get(name)) for name, field in self.fields.items()}
            if any(wrong.values()):
                raise serializers.ValidationError({name: [problem] for name, problem in wrong.items() if problem})
        return super().to_internal_value(data)


class Out(serializers.Serializer[Any]):
    """The shape of a response; never writes."""


class ProblemOut(Out):
    """The shape of every error response."""

    type = serializers.CharField()
    title = serializers.CharField()
    status = serializers.IntegerField()
    code = serializers.CharField()
    detail = serializers.CharField(allow_blank=True)
    fields = serializers.DictField(child=serializers.ListField(child=serializers.CharField()), required=False)  # type: ignore[assignment]
    operation = serializers.UUIDField(required=False)
    next = serializers.ListField(child=serializers.DictField(), required=False)


class EmptyIn(In):
    """An empty body."""


def page_of(out: type[serializers.Serializer[Any]], **extra: serializers.Field[Any, Any, Any, Any]) -> type[Out]:
    """Return the serializer of a cursor page of `out`, for the OpenAPI document; `extra` are fields beside the rows."""
    name = f"{out.__name__.removesuffix('Out')}Page"
    body: dict[str, Any] = {
        "results": out(many=True),
        "next": serializers.CharField(allow_null=True),
        "previous": serializers.CharField(allow_null=True),
        "limit": serializers.IntegerField(help_text="The maximum number of rows per page."),
        "__doc__": f"A page of {out.__name__}.",
        "__module__": out.__module__,
    }
    return type(name, (Out,), body | extra)


class PartialIn(In):
    """A body whose fields are all optional; at least one must be given."""

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Return what to change."""
        if not attrs:
            raise serializers.ValidationError({str(next(iter(self.fields))): ["This field is required."]})
        return attrs
