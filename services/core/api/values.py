"""Values in requests."""

from __future__ import annotations

from typing import Any

from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib import helm_yaml
from anywhere.lib.api.parsers import MAX_DEPTH

LIMITS = helm_yaml.YamlLimits(depth=MAX_DEPTH - 2)  # of the values; the request has a level around them


@extend_schema_field(
    {
        "oneOf": [
            {"type": "object", "additionalProperties": {}},
            {"type": "string", "description": "The text of a values file."},
        ]
    }
)
class ValuesField(serializers.DictField):
    """Values as an object, or as the text of a YAML file that is read as Helm reads it."""

    def to_internal_value(self, data: Any) -> Any:
        """Return the values; YAML that cannot be parsed is rejected with its line number."""
        if isinstance(data, str):
            try:
                data = helm_yaml.load_values(data, limits=LIMITS)
            except helm_yaml.BadYaml as error:
                raise serializers.ValidationError(str(error)) from None
        return super().to_internal_value(data)
