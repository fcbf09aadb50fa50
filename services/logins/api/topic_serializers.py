"""The shapes of the API for topics."""

from __future__ import annotations

import re
from datetime import UTC
from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out

MOST_SETTINGS = 50
NAME = "Use letters, digits, dots, underscores and hyphens. Names that begin with __ are reserved."
POSITION = "Write earliest, latest, an offset, or a time such as 2027-01-31T12:00:00Z."


def _name() -> serializers.RegexField:
    return serializers.RegexField(r"^(?!__)[A-Za-z0-9._-]+$", max_length=249, error_messages={"invalid": NAME})


def _partition() -> serializers.IntegerField:
    return serializers.IntegerField(min_value=0, max_value=1_000_000, default=None, allow_null=True)


def _setting(*, allow_null: bool) -> serializers.RegexField:
    messages: dict[str, Any] = {"invalid": "Write it without spaces and backslashes."}
    return serializers.RegexField(r"^[!-\[\]-~]+$", max_length=1000, allow_null=allow_null, error_messages=messages)


class TopicIn(In):
    """A topic."""

    name = _name()


class CreateTopicIn(TopicIn):
    """A new topic. It has the service's default number of replicas."""

    partitions = serializers.IntegerField(min_value=1, max_value=1000, default=None, allow_null=True)
    settings = serializers.DictField(child=_setting(allow_null=False), default=dict, help_text="Such as retention.ms.")

    def validate_settings(self, settings: dict[str, Any]) -> dict[str, Any]:
        """Refuse what cannot be the name of a setting."""
        if len(settings) > MOST_SETTINGS or not all(re.fullmatch(r"[a-z][a-z0-9.]{0,99}", key) for key in settings):
            raise serializers.ValidationError(f"Give at most {MOST_SETTINGS}, with names such as retention.ms.")
        return settings


class ChangeTopicIn(CreateTopicIn):
    """What changes about a topic. Partitions can only be added."""

    settings = serializers.DictField(child=_setting(allow_null=True), default=dict, help_text="null removes one.")

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Refuse a change of nothing."""
        if not attrs["partitions"] and not attrs["settings"]:
            raise serializers.ValidationError({"settings": "Give a setting, or a number of partitions."})
        return attrs


class DeleteTopicIn(TopicIn):
    """The deletion of a topic."""

    confirm = serializers.CharField(max_length=249, default="", allow_blank=True, help_text="Its name, typed again.")
    skip_backup = serializers.BooleanField(default=False)


class ResetOffsetsIn(TopicIn):
    """Where a consumer group goes on: in one partition, or by default in all."""

    group = serializers.CharField(max_length=249)
    to = serializers.CharField(max_length=40, help_text=POSITION)
    partition = _partition()

    def validate_to(self, text: str) -> str:
        """Return the position, with a time in UTC and milliseconds."""
        if re.fullmatch(r"earliest|latest|[0-9]{1,18}", text):
            return text
        moment = serializers.DateTimeField(error_messages={"invalid": POSITION}).run_validation(text)
        return str(moment.astimezone(UTC).isoformat(timespec="milliseconds")).replace("+00:00", "Z")


class RestoreTopicIn(TopicIn):
    """A topic of a backup, and a name that no topic has now."""

    new_name = _name()
    at = serializers.DateTimeField(default=None, allow_null=True, help_text="The newest backup up to this time.")


class TopicRecordsIn(TopicIn):
    """Which records are read."""

    partition = _partition()
    count = serializers.IntegerField(min_value=1, max_value=20, default=10)


class TopicRecordOut(Out):
    """A record, with the first 2000 bytes of its key and value. Bytes that are not text are escaped."""

    partition = serializers.IntegerField()
    offset = serializers.IntegerField()
    at = serializers.DateTimeField(allow_null=True)
    key = serializers.CharField(allow_null=True, allow_blank=True)
    value = serializers.CharField(allow_null=True, allow_blank=True)


class TopicRecordsOut(Out):
    """The latest committed records, the newest first."""

    results = TopicRecordOut(many=True)
    unread_partitions = serializers.ListField(child=serializers.IntegerField(), help_text="Ask for them one by one.")
