"""Serializers for a publisher's corrections."""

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
    """A chart value in the install form. Omitted attributes keep the chart's settings."""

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
    """A user name or database name: a literal value, or a key of a Secret."""

    value = serializers.CharField(required=False, max_length=100)
    secret = serializers.RegexField(OBJECT_NAME, required=False)
    key = serializers.RegexField(r"^[-._a-zA-Z0-9]{1,253}$", required=False)

    def validate(self, body: dict[str, Any]) -> dict[str, Any]:
        """Require either a value or a Secret key, but not both."""
        if set(body) not in ({"value"}, {"secret", "key"}):
            raise serializers.ValidationError("Specify a value, or a Secret and its key.")
        return body


class LoginIn(In):
    """Where to find the login credentials. An empty object means that there is no login."""

    username = LoginEntryIn(required=False)
    password = SecretKeyIn(required=False)
    database = LoginEntryIn(required=False)

    def validate(self, body: dict[str, Any]) -> dict[str, Any]:
        """Require a password unless the login is empty."""
        if body and "password" not in body:
            raise serializers.ValidationError({"password": ["A login needs a password."]})
        return body


class CorrectionsIn(In):
    """All corrections of a version. Omitted fields keep the chart's settings."""

    title = serializers.CharField(required=False, max_length=80)
    summary = serializers.CharField(required=False, max_length=300)
    category = serializers.ChoiceField(choices=list(CATEGORIES), required=False)
    keywords = serializers.ListField(child=serializers.CharField(max_length=40), required=False, max_length=20)
    icon = serializers.CharField(required=False, max_length=64 * 1024, help_text="An SVG.")
    fields = FieldCorrectionIn(  # type: ignore[assignment, call-arg]
        many=True,
        required=False,
        max_length=MAX_FIELDS,
        help_text="Form fields in display order; the chart's other fields follow them.",
    )
    defaults = serializers.DictField(
        required=False, help_text="Default values for new services; the plan and the user override them."
    )
    address = AddressIn(required=False)
    login = LoginIn(required=False)


class UnfitOut(Out):
    """A correction that does not apply to this version's chart; users see the chart's own setting instead."""

    place = serializers.CharField(help_text="Such as fields.auth.password.")
    detail = serializers.CharField()


class ServicePortOut(Out):
    """A port of a Service."""

    port = serializers.IntegerField()
    protocol = serializers.CharField(help_text="Empty when unknown.")


class ChartServiceOut(Out):
    """A Service that the chart creates."""

    name = serializers.CharField()
    ports = ServicePortOut(many=True)


class ChartSecretOut(Out):
    """A Secret that the chart creates."""

    name = serializers.CharField()
    keys = serializers.ListField(child=serializers.CharField())


class ShownAddressOut(Out):
    """The main address."""

    service = serializers.CharField()
    port = serializers.IntegerField()
    protocol = serializers.CharField()
    by = serializers.ChoiceField(choices=["publisher", "package", "rules"], help_text="The source of this information.")


class LoginEntryOut(Out):
    """A login entry: a literal value, or a key of a Secret or ConfigMap."""

    name = serializers.CharField()
    value = serializers.CharField()
    secret = serializers.CharField()
    config_map = serializers.CharField()
    key = serializers.CharField()
    entry = serializers.CharField(help_text="Its name within the key's configuration file, if any; else empty.")


class ShownLoginOut(Out):
    """The login."""

    entries = LoginEntryOut(many=True)
    by = serializers.ChoiceField(choices=["publisher", "package", "rules"], help_text="The source of this information.")


class ShownConnectOut(Out):
    """What a service's Connect page will show, and the Services and Secrets to choose from."""

    address = ShownAddressOut(allow_null=True)
    login = ShownLoginOut(allow_null=True)
    services = ChartServiceOut(many=True)
    secrets = ChartSecretOut(many=True)


class CorrectionsOut(Out):
    """A version as people see it, with its corrections."""

    version = serializers.CharField()
    state = serializers.ChoiceField(choices=VersionState.choices)
    corrections = serializers.DictField(help_text="In the request format; empty when there are none.")
    since = serializers.CharField(help_text="The version that they were made for.")
    unfit = UnfitOut(many=True)
    title = serializers.CharField()
    summary = serializers.CharField()
    category = serializers.CharField()
    keywords = serializers.ListField(child=serializers.CharField())
    icon = serializers.CharField(help_text="An SVG; empty when the chart has none.")
    form = FormOut()
    connect = ShownConnectOut()
