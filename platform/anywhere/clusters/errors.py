"""Cluster errors: each class has a code and title, and the functions below it build its detail messages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from anywhere.lib.errors import ConflictFault, NotFoundFault, UserFault


def cluster_not_found(name: str, known: Sequence[str] | None = None) -> NotFoundFault:
    """Return the error for an unknown cluster, listing the organization's clusters."""
    others = "" if known is None else f" There are: {', '.join(known) or 'none'}."
    return NotFoundFault.of_field("cluster", f"There is no cluster {name!r} here.{others}")


class KubeconfigRefused(UserFault):
    """The portal does not accept the kubeconfig; the code says which rule it breaks."""

    code = "kubeconfig.invalid"
    title = "This kubeconfig is not accepted"


def insecure_tls_not_allowed() -> KubeconfigRefused:
    """Return the error for a request to skip TLS verification on a portal that forbids it."""
    return KubeconfigRefused(
        "This portal never skips the check of a cluster's certificate.",
        code="kubeconfig.insecure_tls_not_allowed",
        fields={"allow_insecure_tls": ["The administrator does not allow this."]},
    )


class KubeconfigTooLarge(KubeconfigRefused):
    """The document exceeds the size limit for a kubeconfig."""

    code = "kubeconfig.too_large"
    http_status = 413
    title = "This kubeconfig is too large"


class UnsafeYaml(KubeconfigRefused):
    """The YAML is too large or too deeply nested once its aliases are expanded."""

    code = "yaml.unsafe"
    title = "This YAML is not accepted"


class ClusterNameTaken(ConflictFault):
    """Another cluster of the organization has this name."""

    code = "cluster.name_taken"
    title = "This name is taken"


def cluster_name_taken(name: str) -> ClusterNameTaken:
    """Return the error for a name that another cluster of the organization has."""
    return ClusterNameTaken.of_field("name", f"Another cluster is called {name}. Choose another name.")


def cluster_being_connected(name: str) -> ClusterNameTaken:
    """Return the error for the name of a cluster that is still being registered, such as one awaiting its agent."""
    return ClusterNameTaken.of_field(
        "name", f"{name} is being connected. Wait until that has ended, or cancel its operation and ask again."
    )


class AlreadyRegistered(ConflictFault):
    """The organization has this cluster already."""

    code = "cluster.already_registered"
    title = "This cluster is already connected"


def already_registered(server: str, name: str, cluster_id: str) -> AlreadyRegistered:
    """Return the error for a server that is already registered, naming the existing cluster."""
    return AlreadyRegistered(f"{server} is connected as {name}. Replace its credential instead.", cluster=cluster_id)


class ClusterHasProtectedServices(ConflictFault):
    """Services with deletion protection run on the cluster."""

    code = "cluster.has_protected_services"
    title = "Protected services run on this cluster"


def cluster_has_protected_services(names: Sequence[str]) -> ClusterHasProtectedServices:
    """Return the error with the names of the protected services."""
    return ClusterHasProtectedServices(f"Deletion protection is on for {', '.join(names[:5])}. Turn it off first.")


class ClusterHasServices(ConflictFault):
    """Services run on the cluster."""

    code = "cluster.has_services"
    title = "Services run on this cluster"


def cluster_has_services(services: Sequence[Mapping[str, str]]) -> ClusterHasServices:
    """Return the error with the services, as {id, name, namespace}, that run on the cluster."""
    names = ", ".join(one["name"] for one in services[:5])
    remove = {
        "action": "forget",
        "title": "Remove the cluster anyway",
        "detail": "Its services keep running, unmanaged.",
    }
    return ClusterHasServices(
        f"{names} still run there. Uninstall them first, or remove the cluster and leave them unmanaged.",
        next=[remove],
        services=[dict(one) for one in services],
    )


class ClusterNotReady(ConflictFault):
    """The cluster's state does not allow this request."""

    code = "cluster.not_ready"
    title = "The cluster is not ready"


def cluster_being_removed(name: str) -> ClusterNotReady:
    """Return the error for a cluster that is being removed."""
    return ClusterNotReady(f"{name} is being removed.")


def cluster_was_removed(name: str) -> ClusterNotReady:
    """Return the error for a credential submitted after its cluster was removed."""
    return ClusterNotReady(f"{name} was removed from Anywhere. To add it again, connect it as a new cluster.")


def cluster_not_registered(name: str) -> ClusterNotReady:
    """Return the error for a cluster that has no portal credential yet."""
    return ClusterNotReady(f"{name} is not connected yet. Wait until it is, then retry.")


def practice_credential_fixed() -> ClusterNotReady:
    """Return the error for an attempt to replace a practice cluster's credential."""
    return ClusterNotReady("The credential of a practice cluster cannot be replaced.", code="cluster.is_practice")


def guest_credential_fixed(namespace: str) -> ClusterNotReady:
    """Return the error for an attempt to replace the credential of a shared cluster's guest."""
    renew = f"An owner renews it under Settings → Quotas, or with `anywhere shares accept {namespace}`."
    return ClusterNotReady(f"The credential of a shared cluster comes from its host. {renew}", code="cluster.is_guest")


class ClusterHasGuests(ConflictFault):
    """Other organizations depend on the cluster."""

    code = "cluster.has_guests"
    title = "This cluster is shared"


def cluster_has_guests(name: str) -> ClusterHasGuests:
    """Return the error for removing a cluster with shares."""
    return ClusterHasGuests(
        "End its shares first, under Settings → Quotas. If it is permanently unreachable, `anywhere clusters remove"
        f" {name} --forget` removes it for its guests too."
    )


def credential_missing(name: str) -> ClusterNotReady:
    """Return the error for a cluster without a stored credential."""
    return ClusterNotReady(f"{name} has no credential. Add one on the cluster's page.", code="cluster.no_credential")


def credential_unreadable(name: str) -> ClusterNotReady:
    """Return the error for a credential that no configured key can decrypt."""
    detail = (
        f"The key that encrypted the credential of {name} is missing. Replace the credential on the cluster's page."
    )
    return ClusterNotReady(detail, code="cluster.credential_unreadable")


class NotPracticeCluster(UserFault):
    """Only practice clusters have practice settings."""

    code = "cluster.not_practice"
    http_status = 404
    title = "This is not a practice cluster"


def not_practice_cluster(name: str) -> NotPracticeCluster:
    """Return the error for using practice settings on a real cluster."""
    return NotPracticeCluster(f"{name} is a real cluster. Only practice clusters have these settings.")


class PracticeUnavailable(UserFault):
    """The simulator of practice clusters does not run here."""

    code = "practice.unavailable"
    http_status = 503
    title = "Practice clusters are not available"
    retryable = True


def practice_not_installed() -> PracticeUnavailable:
    """Return the error for a portal without the simulator."""
    return PracticeUnavailable("This portal has no practice clusters.", http_status=409)


def practice_not_responding() -> PracticeUnavailable:
    """Return the error for a simulator that does not respond."""
    return PracticeUnavailable("The practice cluster does not respond. Retry in a moment.")


class CredentialDeleted(UserFault):
    """The uploaded credential is already deleted."""

    code = "cluster.credential_gone"
    title = "The uploaded credential is deleted"


def credential_deleted() -> CredentialDeleted:
    """Return the error for an operation whose uploaded credential was already deleted."""
    detail = "It is kept only until the cluster is connected. Upload the kubeconfig again on the cluster's page."
    return CredentialDeleted(detail)


class JoinCodeRefused(UserFault):
    """The code of a command that connects a cluster is unknown, used, cancelled or expired."""

    code = "join.code_refused"
    http_status = 404
    title = "This command is no longer valid"


def join_code_refused() -> JoinCodeRefused:
    """Return the error for a join code that is not pending, without revealing the reason."""
    return JoinCodeRefused(
        "the command was used, cancelled, or is older than 30 minutes. Get a new one in Anywhere: Clusters, Connect a "
        "cluster."
    )


class TooManyJoinCodes(UserFault):
    """Too many wrong codes came from this address."""

    code = "join.too_many_codes"
    http_status = 429
    title = "Too many wrong codes"


def too_many_join_codes(wait: int) -> TooManyJoinCodes:
    """Return the error with the seconds until the next attempt."""
    return TooManyJoinCodes(f"too many wrong codes came from this address. Wait {wait} s, then run the command again.")


class ClusterOutOfReach(ConflictFault):
    """The portal cannot connect to the server that kubectl uses."""

    code = "join.out_of_reach"
    title = "The portal cannot reach this cluster"


def cluster_out_of_reach(server: str, reason: str) -> ClusterOutOfReach:
    """Return the error with the server's address and why the portal cannot reach it."""
    return ClusterOutOfReach(f"the portal cannot reach {'the cluster' if server in reason else server}: {reason}")


def agent_not_possible(away: str, reason: str) -> ClusterOutOfReach:
    """Return the error for a cluster that needs an agent but cannot have one; `away` says why it needs one."""
    return ClusterOutOfReach(f"{away.rstrip('.')}, and {reason}." if away else f"{reason}.")


class OtherCluster(ConflictFault):
    """The command for one cluster was run for another."""

    code = "join.other_cluster"
    title = "This is a different cluster"


def joined_other_cluster(name: str) -> OtherCluster:
    """Return the error for a renewal command that was run against a different cluster."""
    return OtherCluster(f"this cluster is not {name}. Choose the context of {name}, then run the command again.")


def joined_by_two() -> OtherCluster:
    """Return the error for a command run against two clusters at once; the cluster that reported last wins."""
    return OtherCluster("another cluster has already used this command. Get a separate command for each cluster.")


def known_cluster(name: str, cluster_id: str) -> AlreadyRegistered:
    """Return the error for a cluster that, by its identity, already has a working registration."""
    return AlreadyRegistered(f"this cluster is already connected, as {name}.", cluster=cluster_id)
