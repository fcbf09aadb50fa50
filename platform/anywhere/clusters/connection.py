"""Build a ClusterAccess from a cluster's stored endpoint and credentials."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from django.conf import settings

from anywhere.clusters import errors
from anywhere.clusters.models import Cluster, Credential
from anywhere.clusters.rules.kubeconfig_record import Kubeconfig
from anywhere.gate.proxy_url import proxy_url
from anywhere.kubernetes.access import ClusterAccess
from anywhere.lib import outgoing
from anywhere.lib.addresses import AddressPolicy
from anywhere.lib.encryption import CannotDecrypt

PORTAL, UPLOADED = "portal", "uploaded"


def access_of(cluster: Cluster) -> ClusterAccess:
    """Return the access with the portal's own credential; raise ClusterNotReady when there is none."""
    credential = Credential.objects.filter(cluster=cluster.pk, purpose=PORTAL).first()
    if credential is None:
        raise errors.credential_missing(cluster.name)
    try:
        return access_with(cluster, credential.secret)
    except CannotDecrypt as lost:
        raise errors.credential_unreadable(cluster.name) from lost


def uploaded_access_of(cluster: Cluster) -> ClusterAccess:
    """Return the access with the uploaded credential; raise CredentialDeleted once that has been used and deleted."""
    credential = Credential.objects.filter(cluster=cluster.pk, purpose=UPLOADED).first()
    if credential is None:
        raise errors.credential_deleted()
    return access_with(cluster, credential.secret)


def access_with(cluster: Cluster, secret: Mapping[str, Any]) -> ClusterAccess:
    """Return the access to a cluster with a decrypted secret; an endpoint in it overrides the cluster's."""
    cluster = cluster.host or cluster
    endpoint = dict(secret) if secret.get("server") else endpoint_of(cluster)
    ca_data, certificate, key = endpoint.get("ca_data"), secret.get("client_certificate"), secret.get("client_key")
    return ClusterAccess(
        server=str(endpoint["server"]),
        ca_data=str(ca_data).encode() if ca_data else None,
        token=secret.get("token"),
        client_certificate=certificate.encode() if certificate else None,
        client_key=key.encode() if key else None,
        tls_server_name=endpoint.get("tls_server_name") or None,
        insecure_skip_tls_verify=bool(endpoint.get("insecure_skip_tls_verify")),
        policy=address_policy(is_practice=cluster.is_practice),
        via=proxy_url(str(cluster.pk)) if cluster.through_agent or secret.get("through_agent") else "",
    )


def endpoint_of(cluster: Cluster) -> dict[str, Any]:
    """Return the endpoint of the cluster's API server, without any secret."""
    return {
        "server": cluster.server,
        "ca_data": bytes(cluster.ca_data).decode() if cluster.ca_data else "",
        "tls_server_name": cluster.tls_server_name,
        "insecure_skip_tls_verify": cluster.insecure_skip_tls_verify,
    }


def endpoint_from_record(record: Kubeconfig) -> dict[str, Any]:
    """Return the endpoint of a parsed kubeconfig."""
    return {
        "server": record.server.url,
        "ca_data": record.authority.pem if record.authority else "",
        "tls_server_name": record.tls_server_name,
        "insecure_skip_tls_verify": record.insecure_skip_tls_verify,
    }


def address_policy(*, is_practice: bool = False) -> AddressPolicy:
    """Return the policy for a cluster's address; practice clusters live on the portal's own machine."""
    if is_practice:
        return AddressPolicy(allow_loopback=True)
    return replace(outgoing.policy(), private_endpoints=settings.PRIVATE_CLUSTERS)


def save_uploaded_credential(cluster: Cluster, record: Kubeconfig, *, agent: bool = False) -> Credential:
    """Store a kubeconfig's credential, encrypted, until its operation ends; return the row.

    With `agent` the server is reached through an agent, regardless of how the cluster was reached before.
    """
    Credential.objects.filter(cluster=cluster, purpose=UPLOADED).delete()
    credential = Credential(cluster=cluster, purpose=UPLOADED, kind=record.credential, expires_at=record.expires_at)
    credential.secret = {**endpoint_from_record(record), **record.secret(), "through_agent": agent}
    credential.save(force_insert=True)
    return credential
