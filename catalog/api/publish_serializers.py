"""Request serializers for publishing a chart."""

from __future__ import annotations

from typing import Any

from drf_spectacular.types import OpenApiTypes
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from anywhere.lib.api.serializers import In
from catalog.api.correction_serializers import CorrectionsIn
from catalog.api.serializers import ChannelNameField
from catalog.rules.release_notes import MAX_CHARACTERS


@extend_schema_field(OpenApiTypes.BYTE)
class Base64Field(serializers.CharField):
    """Bytes as base64."""


class _PublishChoiceIn(In):
    hold = serializers.BooleanField(
        required=False,
        default=False,
        help_text="Check it without listing it: only the provider's organization sees it.",
    )
    channel = ChannelNameField(
        required=False, allow_blank=True, help_text="A release channel to point at this version."
    )
    release_notes = serializers.CharField(
        required=False,
        allow_blank=True,
        max_length=MAX_CHARACTERS,
        help_text="Markdown. Default: the chart's release notes.",
    )

    def validate(self, body: dict[str, Any]) -> dict[str, Any]:
        """Reject a channel for a version on hold: a channel must point to a listed version."""
        if body["hold"] and body.get("channel"):
            raise serializers.ValidationError({"channel": ["A version on hold has no channel. List it first."]})
        return body


class PublishIn(_PublishChoiceIn):
    """A chart's archive (.tgz): base64 in JSON, or as the file `archive` of a form."""

    archive = Base64Field(help_text="The .tgz, base64")
    corrections = CorrectionsIn(required=False, help_text="Stored with the chart; apply to this and later versions.")


class PublishFileIn(_PublishChoiceIn):
    """A chart's archive as a file."""

    archive = serializers.FileField()
