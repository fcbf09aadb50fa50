"""Serializers for installing a service: the request, its retry and the checks before it."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from catalog.api.serializers import PackageReferenceField
from services.core.api.values import ValuesField
from services.core.rules.apply.refused_apply import RETRY_OPTIONS

MAX_HOOK_SECONDS = 24 * 3600


def hook_seconds_field() -> serializers.IntegerField:
    """Return the optional field for the time limit of hooks."""
    help_text_ = "How long each hook of the chart may run, for this service from now on."
    return serializers.IntegerField(required=False, min_value=1, max_value=MAX_HOOK_SECONDS, help_text=help_text_)


class InstallIn(In):
    """An install."""

    package = PackageReferenceField()
    version = serializers.CharField(required=False, max_length=60)
    plan = serializers.CharField(required=False, allow_blank=True, max_length=40)
    name = serializers.CharField(max_length=63)
    cluster = serializers.CharField(max_length=63)
    namespace = serializers.CharField(required=False, allow_blank=True, max_length=63)
    values = ValuesField(required=False)
    hook_seconds = hook_seconds_field()
    labels = serializers.DictField(child=serializers.CharField(allow_blank=True, max_length=63), required=False)
    managed = serializers.BooleanField(
        required=False, help_text="Let the provider manage it, as `consent` in the package's `management/` says."
    )
    use_app_domain = serializers.BooleanField(
        required=False,
        help_text="Expose it under the cluster's `app_domain`, if there is one and the values name no host.",
    )


class RetryIn(In):
    """Options of a retry beyond applying the same state again: the actions that an error's `next` offers."""

    ways = serializers.ListField(
        child=serializers.ChoiceField(choices=list(RETRY_OPTIONS)), required=False, max_length=len(RETRY_OPTIONS)
    )
    hook_seconds = hook_seconds_field()


class PreflightIn(In):
    """A preflight request: checks whether a package fits on clusters."""

    package = PackageReferenceField()
    version = serializers.CharField(required=False, max_length=60)
    plan = serializers.CharField(required=False, allow_blank=True, max_length=40)
    name = serializers.CharField(required=False, allow_blank=True, max_length=63)
    namespace = serializers.CharField(required=False, allow_blank=True, max_length=63)
    values = ValuesField(required=False, help_text="For a stack, the values are keyed by member.")
    without = serializers.ListField(child=serializers.CharField(max_length=20), required=False, max_length=12)
    clusters = serializers.ListField(child=serializers.UUIDField(), required=False, max_length=50)


class NamesIn(In):
    """The names that the user has typed so far."""

    package = PackageReferenceField(required=False)
    name = serializers.CharField(required=False, allow_blank=True, max_length=300)
    cluster = serializers.CharField(required=False, allow_blank=True, max_length=63)
    namespace = serializers.CharField(required=False, allow_blank=True, max_length=300)


class NameCheckOut(Out):
    """Whether a name can be used."""

    available = serializers.BooleanField()
    reason = serializers.CharField(allow_null=True)


class NamespaceCheckOut(Out):
    """What is known of a namespace."""

    suggested = serializers.CharField()
    exists = serializers.BooleanField(allow_null=True)
    reason = serializers.CharField(allow_null=True)


class KeptDataOut(Out):
    """Where an install under this name finds the retained volumes of an uninstalled service."""

    cluster = serializers.UUIDField()
    namespace = serializers.CharField()
    plan = serializers.CharField(help_text="The last plan of the uninstalled service.")


class NamesOut(Out):
    """Name suggestions and checks for use while the user types."""

    suggested = serializers.CharField()
    name = NameCheckOut()
    namespace = NamespaceCheckOut()
    kept = KeptDataOut(allow_null=True)


class BindableOut(Out):
    """A service that another one can be bound to: `secret` is the value that binds it.

    `namespace` is its namespace, returned with `scope=cluster`. The portal copies a Secret from another namespace.
    """

    service = serializers.CharField()
    package = serializers.CharField()
    title = serializers.CharField()
    type = serializers.CharField()
    secret = serializers.CharField()
    namespace = serializers.CharField(required=False)
