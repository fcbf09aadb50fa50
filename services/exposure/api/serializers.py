"""The shapes of the API for public addresses."""

from __future__ import annotations

from rest_framework import serializers

from anywhere.lib.api.serializers import In, Out


class MakePublicIn(In):
    """Who may connect."""

    allowed = serializers.ListField(
        child=serializers.CharField(max_length=50),
        min_length=1,
        max_length=50,
        help_text="IP addresses and ranges; 0.0.0.0/0 allows all addresses.",
    )


class PublicAccessOut(Out):
    """Whether and how a service is reached from outside its cluster."""

    is_offered = serializers.BooleanField()
    refusal = serializers.CharField(allow_blank=True, help_text="Why it cannot be made public; empty when it can.")
    is_public = serializers.BooleanField()
    is_clear_text = serializers.BooleanField(help_text="It is public, and accepts clients without TLS.")
    allowed = serializers.ListField(
        child=serializers.CharField(), help_text="If empty and the service is public, all addresses are allowed."
    )
    uri = serializers.CharField(allow_blank=True, help_text="Without the password; empty until it can be verified.")
    requires_tls_inside = serializers.BooleanField(help_text="Once it is public, all its clients need TLS.")
