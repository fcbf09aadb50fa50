"""The shapes of a publisher's corrections."""

from __future__ import annotations

from typing import Any

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from catalog.api.serializers import FormOut
from catalog.models import VersionState
from catalog.rules.corrections import PROTOCOLS
from catalog.rules.definition import CATEGORIES

OBJECT_NAME = r"^[a-z0-9{]([a-z0-9.{}-]{0,251}[a-z0-9}])?$"  # with {release} for the release's name
MAX_FIELDS = 60


class FieldCorrectionIn(In):
    """A value of the chart in the install form. What is left out stays as the chart has it."""

    path = serializers.CharField(max_length=300, help_text="Such as auth.password.")
    ask = serializers.BooleanField(required=False, help_text="False hides it from the form.")
    label = serializers.CharField(required=False, allow_blank=True, max_length=80)  # type: ignore[assignment]
    help = serializers.CharField(required=False, allow_blank=True, max_length=500)
    group = serializers.CharField(required=False, allow_blank=True, max_length=40)


class AddressIn(In):
    """The main address of a service."""

    service = serializers.RegexField(OBJECT_NAME, help_text="A Service; {release} stands for the release's name.")
    port = serializers.IntegerField(min_value=1, max_value=65535)
    protocol = serializers.ChoiceField(choices=PROTOCOLS, required=False)


class SecretKeyIn(In):
    """A key of a Secret."""

    secret = serializers.RegexField(OBJECT_NAME, help_text="A Secret; {release} stands for the release's name.")
    key = serializers.RegexField(r"^[-._a-zA-Z0-9]{1,253}$")


class LoginEntryIn(In):
    """A user or a database: the text itself, or a key of a Secret."""

    value = serializers.CharField(required=False, max_length=100)
    secret = serializers.RegexField(OBJECT_NAME, required=False)
    key = serializers.RegexField(r"^[-._a-zA-Z0-9]{1,253}$", required=False)

    def validate(self, body: dict[str, Any]) -> dict[str, Any]:
        """Return the body; refuse one that is neither, or both."""
        if set(body) not in ({"value"}, {"secret", "key"}):
            raise serializers.ValidationError("Specify a value, or a Secret and its key.")
        return body


class LoginIn(In):
    """Where the login is. An empty one says that there is none."""

    username = LoginEntryIn(required=False)
    password = SecretKeyIn(required=False)
    database = LoginEntryIn(required=False)

    def validate(self, body: dict[str, Any]) -> dict[str, Any]:
        """Return the body; a login has a password."""
        if body and "password" not in body:
            raise serializers.ValidationError({"password": ["A login needs a password."]})
        return body


class CorrectionsIn(In):
    """All corrections of a version: what is left out is as the chart says."""

    title = serializers.CharField(required=False, max_length=80)
    summary = serializers.CharField(required=False, max_length=300)
    category = serializers.ChoiceField(choices=list(CATEGORIES), required=False)
    keywords = serializers.ListField(child=serializers.CharField(max_length=40), required=False, max_length=20)
    icon = serializers.CharField(required=False, max_length=64 * 1024, help_text="An SVG.")
    fields = FieldCorrectionIn(  # type: ignore[assignment, call-arg]
        many=True,
        required=False,
        max_length=MAX_FIELDS,
        help_text="In their order; what else the chart asks for comes after them.",
    )
    defaults = serializers.DictField(
        required=False, help_text="Values that new services have unless the plan or the person says otherwise."
    )
    address = AddressIn(required=False)
    login = LoginIn(required=False)


class UnfitOut(Out):
    """A correction that the chart of this version has no place for; people see the chart's own there."""

    place = serializers.CharField(help_text="Such as fields.auth.password.")
    detail = serializers.CharField()


class ServicePortOut(Out):
    """A port of a Service."""

    port = serializers.IntegerField()
    protocol = serializers.CharField(help_text="Empty when unknown.")


class ChartServiceOut(Out):
    """A Service that the chart makes."""

    name = serializers.CharField()
    ports = ServicePortOut(many=True)


class ChartSecretOut(Out):
    """A Secret that the chart makes."""

    name = serializers.CharField()
    keys = serializers.ListField(child=serializers.CharField())


class ShownAddressOut(Out):
    """The main address."""

    service = serializers.CharField()
    port = serializers.IntegerField()
    protocol = serializers.CharField()
    by = serializers.ChoiceField(choices=["publisher", "package", "rules"], help_text="The source of this information.")


class LoginEntryOut(Out):
    """An entry of the login: a text, or a key of a Secret or ConfigMap."""

    name = serializers.CharField()
    value = serializers.CharField()
    secret = serializers.CharField()
    config_map = serializers.CharField()
    key = serializers.CharField()
    entry = serializers.CharField(help_text="Its name in the configuration file that the key has; else empty.")


class ShownLoginOut(Out):
    """The login."""

    entries = LoginEntryOut(many=True)
    by = serializers.ChoiceField(choices=["publisher", "package", "rules"], help_text="The source of this information.")


class ShownConnectOut(Out):
    """What the Connect page of a service will have, and what there is to choose from."""

    address = ShownAddressOut(allow_null=True)
    login = ShownLoginOut(allow_null=True)
    services = ChartServiceOut(many=True)
    secrets = ChartSecretOut(many=True)


class CorrectionsOut(Out):
    """A version as people see it, with its corrections."""

    version = serializers.CharField()
    state = serializers.ChoiceField(choices=VersionState.choices)
    corrections = serializers.DictField(help_text="As they are sent; empty when there are none.")
    since = serializers.CharField(help_text="The version that they were made for.")
    unfit = UnfitOut(many=True)
    title = serializers.CharField()
    summary = serializers.CharField()
    category = serializers.CharField()
    keywords = serializers.ListField(child=serializers.CharField())
    icon = serializers.CharField(help_text="An SVG; empty when the chart has none.")
    form = FormOut()
    connect = ShownConnectOut()
