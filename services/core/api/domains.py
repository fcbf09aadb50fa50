"""Sharing a service under a domain: the request fields, and the available certificate issuers and Gateways."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from drf_spectacular.utils import extend_schema
from rest_framework import serializers
from rest_framework.response import Response

from anywhere.lib.api.serializers import DNS_LABEL, In, Out
from anywhere.lib.api.views import ApiRequest, ApiView
from services.core import access
from services.core.live.gateways import gateways
from services.core.live.issuers import issuers

KINDS = ["ClusterIssuer", "Issuer"]
_NOT_A_DOMAIN = "Enter a domain name such as notes.example.org, without https:// and without a path."


class DomainIn(In):
    """A domain and its certificate: from a cert-manager issuer, from a Secret in the namespace, or none.

    With a `gateway` ("namespace/name") an HTTPRoute replaces the Ingress, and the Gateway provides the certificate.
    """

    host = serializers.RegexField(
        rf"^(?=.*[a-z]){DNS_LABEL}(\.{DNS_LABEL})*$", max_length=253, error_messages={"invalid": _NOT_A_DOMAIN}
    )
    issuer = serializers.CharField(required=False, allow_blank=True, max_length=253)
    issuer_kind = serializers.ChoiceField(KINDS, default="ClusterIssuer")
    tls_secret = serializers.CharField(required=False, allow_blank=True, max_length=253)
    gateway = serializers.RegexField(
        rf"^{DNS_LABEL}/{DNS_LABEL}(\.{DNS_LABEL})*$", required=False, allow_blank=True, max_length=317,
        error_messages={"invalid": "Enter a namespace and a name, such as infra/web."},
    )  # fmt: skip

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        """Reject a certificate combined with a Gateway, which has its own."""
        if attrs.get("gateway") and (attrs.get("issuer") or attrs.get("tls_secret")):
            raise serializers.ValidationError({"gateway": "The Gateway has its own certificate: choose none here."})
        return attrs


class RecordOut(Out):
    """A DNS record."""

    type = serializers.ChoiceField(["A", "AAAA", "CNAME"])
    name = serializers.CharField()
    value = serializers.CharField()


class DomainOut(Out):
    """The domain of a service; empty while it has none. `records` are known once it has an address."""

    host = serializers.CharField(allow_blank=True)
    issuer = serializers.CharField(allow_blank=True)
    issuer_kind = serializers.CharField(allow_blank=True)
    tls_secret = serializers.CharField(allow_blank=True)
    gateway = serializers.CharField(allow_blank=True)
    records = RecordOut(many=True)


class IssuerOut(Out):
    """An issuer of cert-manager."""

    kind = serializers.ChoiceField(KINDS)
    name = serializers.CharField()


class IssuersOut(Out):
    """The issuers that can issue a certificate for a service."""

    results = IssuerOut(many=True)


class GatewayOut(Out):
    """A Gateway of the Gateway API: the domains it serves (empty: any), and whether all its traffic is encrypted."""

    name = serializers.CharField()
    hosts = serializers.ListField(child=serializers.CharField())
    is_encrypted = serializers.BooleanField()


class GatewaysOut(Out):
    """The Gateways that route to the service's namespace; `preferred` is empty where an Ingress is the default."""

    results = GatewayOut(many=True)
    preferred = serializers.CharField(allow_blank=True)


class ServiceGateways(ApiView):
    """Gateways."""

    @extend_schema(operation_id="services_gateways", responses=GatewaysOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the Gateways that accept routes from the service's namespace, read live from the cluster."""
        service = access.get_service(request.user, id)
        return self.show(GatewaysOut, gateways(service))


class ServiceIssuers(ApiView):
    """Certificate issuers."""

    @extend_schema(operation_id="services_issuers", responses=IssuersOut)
    def get(self, request: ApiRequest, id: UUID) -> Response:
        """Return the cert-manager issuers, read live from the cluster; empty if cert-manager is not installed."""
        service = access.get_service(request.user, id)
        return self.show(IssuersOut, {"results": [one._asdict() for one in issuers(service)]})
