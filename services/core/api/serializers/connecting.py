"""Serializers for connecting to a service: endpoints, snippets and credentials."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out
from services.core.api.domains import DomainOut


class EndpointOut(Out):
    """An address."""

    name = serializers.CharField()
    host = serializers.CharField()
    port = serializers.IntegerField()
    scope = serializers.ChoiceField(choices=["inside", "outside"])
    protocol = serializers.CharField()
    url = serializers.CharField(allow_blank=True, help_text="External URL for a browser; empty if there is no web UI.")


class SnippetOut(Out):
    """A code snippet to copy."""

    id = serializers.CharField()
    title = serializers.CharField()
    language = serializers.CharField()
    text = serializers.CharField()


class ConnectOut(Out):
    """How to connect; `credentials` is null until revealed, and `public` has the entries that are not secret."""

    endpoints = EndpointOut(many=True)
    credential_keys = serializers.ListField(child=serializers.CharField())
    public = serializers.DictField(child=serializers.CharField())
    credentials = serializers.DictField(child=serializers.CharField(), allow_null=True)
    snippets = SnippetOut(many=True)
    port_forward = serializers.CharField(allow_blank=True)
    domain = DomainOut(allow_null=True, help_text="null where the package cannot be exposed on a domain.")
    is_found = serializers.BooleanField(
        help_text="Whether the address and login were auto-detected because the package declares none."
    )


class RevealIn(In):
    """Whose credentials are wanted; by default those of the main user."""

    user = serializers.CharField(max_length=63, default="", allow_blank=True)
    database = serializers.CharField(max_length=63, default="", allow_blank=True, help_text="Chooses its first user.")


class RevealOut(Out):
    """The revealed credentials; each request is audited."""

    credentials = serializers.DictField(child=serializers.CharField())
