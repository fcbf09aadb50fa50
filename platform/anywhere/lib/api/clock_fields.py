"""Times of day and time zones in request bodies."""

from __future__ import annotations

from datetime import time
from typing import Any
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from rest_framework import serializers

from anywhere.lib.api.serializers import In


class TimeOfDayField(serializers.CharField):
    """A time like 22:00."""

    def to_internal_value(self, data: Any) -> str:
        """Validate a time of day and return it as text."""
        text = super().to_internal_value(data)
        try:
            if len(text) != 5:
                raise ValueError
            time.fromisoformat(text)
        except ValueError:
            raise serializers.ValidationError("Enter a time like 22:00.") from None
        return text


class TimeZoneField(serializers.CharField):
    """A time zone of the IANA database."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(max_length=60, **kwargs)

    def to_internal_value(self, data: Any) -> str:
        """Validate a time zone name and return it."""
        text = super().to_internal_value(data)
        try:
            ZoneInfo(text)
        except (ZoneInfoNotFoundError, ValueError, OSError):
            raise serializers.ValidationError("Enter a time zone like Europe/Berlin.") from None
        return text


class HoursIn(In):
    """Hours of the day in a time zone."""

    def get_fields(self) -> Any:
        """Return the fields; `from` is a Python keyword, so they are declared here."""
        return {"from": TimeOfDayField(), "to": TimeOfDayField(), "time_zone": TimeZoneField()}

    def validate(self, attrs: Any) -> Any:
        """Check that the start and the end differ."""
        if attrs["from"] == attrs["to"]:
            raise serializers.ValidationError({"to": ["This must differ from `from`."]})
        return dict(attrs)
