"""Failures of cluster operations, each with its code, title, detail and next steps."""

from __future__ import annotations

from collections.abc import Sequence
from urllib.parse import urlsplit

from anywhere.clusters.rules.access import AccessRule
from anywhere.kubernetes.errors import GatewayError, TimedOut
from anywhere.operations.errors import OperationFailed

NOTHING_CREATED = "Nothing was created in the cluster."
CREDENTIAL_KEPT = "The previous credential stays in use."
RETRY_WITH_KUBECONFIG = {
    "action": "replace_credential",
    "title": "Upload a kubeconfig again",
    "detail": "The uploaded one is deleted.",
}
_ADVICE = {
    "cluster.unreachable": "Check that the portal can reach this address: firewalls, VPNs and wrong ports are common.",
    "cluster.agent_away": "See why with: kubectl -n anywhere-system logs -l app.kubernetes.io/name=anywhere-agent",
    "cluster.timed_out": "The server responds too slowly. Check the network between the portal and the cluster.",
    "cluster.tls_failed": "Its certificate is not signed by the CA in the kubeconfig. Get a new kubeconfig.",
    "cluster.unauthorized": "The credential has expired or was revoked. Get a new kubeconfig.",
    "cluster.address_refused": "The name resolves to an address that the portal does not connect to.",
    "cluster.bad_response": "The response is not from a Kubernetes API server. Check the server's URL.",
}


def connection_failure(error: GatewayError, server: str) -> OperationFailed:
    """Return the failure for an error of the first contact with a cluster."""
    host = urlsplit(server).netloc
    advice = _ADVICE.get(error.code, "Fix the cause, then upload the kubeconfig again.")
    return OperationFailed(
        f"{host}: {error.detail.rstrip('.')}. {advice}",
        code=error.code,
        title=error.title,
        whose="cluster" if error.retryable else "yours",
        kept=NOTHING_CREATED,
        next=[RETRY_WITH_KUBECONFIG],
    )


def other_cluster(name: str) -> OperationFailed:
    """Return the failure for a new credential that belongs to a different cluster."""
    return OperationFailed(
        f"The kubeconfig is for a different cluster than {name}, and the services of {name} are not there.",
        code="cluster.other_cluster",
        title="This is a different cluster",
        kept="The current credential was kept.",
        next=[{"action": "register", "title": "Connect it", "detail": "Connect it as a separate cluster."}],
    )


def permissions_missing(namespace: str, lacking: Sequence[AccessRule]) -> OperationFailed:
    """Return the failure for a credential that may neither create an account nor be used itself."""
    where = f"in the namespace {namespace}" if namespace else "in the cluster"
    what = ", ".join(dict.fromkeys(resource for rule in lacking for resource in rule.resources[:3]))
    needs = f" It may not write {what}." if what else ""
    return OperationFailed(
        f"The credential may not create service accounts, roles and role bindings {where}.{needs} "
        "Use a credential that may, or ask the cluster's administrator to apply the manifest shown before connecting.",
        code="cluster.rights_missing",
        title="The credential lacks required permissions",
        kept=NOTHING_CREATED,
        next=[RETRY_WITH_KUBECONFIG],
    )


def token_not_renewed(account: str) -> OperationFailed:
    """Return the failure for an account that may not renew its own token, so that its access would soon expire."""
    return OperationFailed(
        f"The cluster did not issue a new token for {account}, and the given one expires within the hour. "
        "Connect the cluster again.",
        code="cluster.token_refused",
        title="The cluster issued no token",
        whose="cluster",
    )


def no_account_token() -> TimedOut:
    """Return the error for a service account that got no token in time."""
    return TimedOut("The cluster issued no token for the account: neither by TokenRequest nor in a Secret.")
