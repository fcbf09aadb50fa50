"""User actions on clusters. Each writes its rows and its audit entry in one transaction."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from django.conf import settings
from django.db import IntegrityError, transaction
from django.utils import timezone

from anywhere.accounts.access import require
from anywhere.accounts.actions import write_audit
from anywhere.accounts.models import Organization, User
from anywhere.clusters import errors, practice
from anywhere.clusters.connection import PORTAL, address_policy, save_uploaded_credential
from anywhere.clusters.models import Cluster, ClusterState, Credential
from anywhere.clusters.rules import kubeconfig as rules
from anywhere.clusters.rules.facts import MIRRORS
from anywhere.clusters.rules.kubeconfig_record import Kubeconfig
from anywhere.lib.errors import UserFault
from anywhere.lib.times import format_time
from anywhere.operations import actions as operations
from anywhere.operations.models import Operation

MAX_NAMED = 20


def read_kubeconfig(
    text: str, context: str | None, *, allow_insecure_tls: bool = False, agent: bool = False
) -> Kubeconfig:
    """Parse a kubeconfig under this portal's settings; raise KubeconfigRefused or AddressRefused."""
    if allow_insecure_tls and not settings.ALLOW_INSECURE_TLS:
        raise errors.insecure_tls_not_allowed()
    # An agent's server is in the cluster's own network, and the portal never connects to that address.
    policy = replace(address_policy(), allow_private=True) if agent else address_policy()
    return rules.parse(text, context, now=timezone.now(), policy=policy, allow_insecure_tls=allow_insecure_tls)


def request_register(
    organization: Organization,
    user: User,
    *,
    name: str,
    kubeconfig: str,
    context: str | None = None,
    namespace: str = "",
    allow_insecure_tls: bool = False,
) -> Operation:
    """Queue and return the operation that registers a cluster; the cluster is not contacted yet."""
    try:
        record = read_kubeconfig(kubeconfig, context, allow_insecure_tls=allow_insecure_tls)
    except UserFault as refused:
        audit_detail = {"code": refused.code}
        refused.record = lambda: write_audit(
            organization, user, "cluster.register_refused", ("cluster", None, name), audit_detail
        )
        raise
    return register(organization, user, record, name=name, namespace=namespace)


def register(
    organization: Organization,
    user: User,
    record: Kubeconfig,
    *,
    name: str,
    namespace: str,
    account: str = "",
    agent: bool = False,
) -> Operation:
    """Queue and return the operation that registers the cluster of a parsed kubeconfig.

    `account` names a service account that already exists. With `agent` the cluster is reached through its agent; the
    server's address is then internal to the cluster's network and does not identify the cluster.
    """
    with transaction.atomic():
        if not agent:
            _check_not_registered(organization, record, namespace)
        cluster = new_cluster(organization, name, server=record.server.url, namespace=namespace, through_agent=agent)
        save_uploaded_credential(cluster, record, agent=agent)
        detail = {"server": record.server.netloc, "credential": record.credential, "namespace": namespace}
        if record.insecure_skip_tls_verify:
            detail["insecure_tls"] = "allowed"
        write_audit(organization, user, "cluster.register", cluster, detail)
        return _request("register", cluster, user, _input(record, namespace, account))


def request_practice(organization: Organization, user: User, *, name: str = "") -> Operation:
    """Return the operation that makes and registers a practice cluster."""
    if not settings.PRACTICE_ENABLED:
        raise errors.practice_not_installed()
    with transaction.atomic():
        cluster = new_cluster(organization, name or _free_name(organization), is_practice=True)
        write_audit(organization, user, "cluster.register_practice", cluster)
        return _request("register", cluster, user, {})


def request_replace_credential(
    cluster: Cluster, user: User, *, kubeconfig: str, context: str | None = None
) -> Operation:
    """Return the operation that recreates the portal's account in the cluster with another credential."""
    check_replaceable(cluster, user)
    allowed = settings.ALLOW_INSECURE_TLS and cluster.insecure_skip_tls_verify
    return replace_credential(cluster, user, read_kubeconfig(kubeconfig, context, allow_insecure_tls=allowed))


def replace_credential(
    cluster: Cluster, user: User, record: Kubeconfig, *, account: str = "", agent: bool = False
) -> Operation:
    """Queue and return the operation that replaces the credential; `account` names an existing service account.

    With `agent` the cluster is reached through its agent from then on, once the operation has succeeded.
    """
    check_replaceable(cluster, user)
    with transaction.atomic():
        row = Cluster.objects.select_for_update().get(pk=cluster.pk)
        check_not_removed(row)
        operation = _request("replace_credential", cluster, user, _input(record, cluster.namespace, account))
        save_uploaded_credential(cluster, record, agent=agent)
        if row.state == ClusterState.FAILED:
            Cluster.objects.filter(pk=cluster.pk).update(state=ClusterState.REGISTERING)
        detail = {"server": record.server.netloc, "credential": record.credential}
        write_audit(cluster.organization, user, "cluster.replace_credential", cluster, detail)
        return operation


def request_refresh(cluster: Cluster, user: User) -> Operation:
    """Return the operation that reads the cluster's inventory."""
    if not Credential.objects.filter(cluster=cluster, purpose=PORTAL).exists():
        raise errors.cluster_not_registered(cluster.name)
    with transaction.atomic():
        write_audit(cluster.organization, user, "cluster.refresh", cluster)
        return _request("refresh", cluster, user, {})


def request_remove(cluster: Cluster, user: User, *, forget: bool = False) -> Operation:
    """Return the operation that removes the cluster; raise ClusterHasServices unless `forget` is set."""
    with transaction.atomic():
        if cluster.shares.exists() and not (forget and cluster.reachable is False):
            raise errors.cluster_has_guests(cluster.name)
        if protected := list(_services(cluster).filter(deletion_protection=True)[:MAX_NAMED]):
            raise errors.cluster_has_protected_services([name for _, name, _ in protected])
        living = list(_services(cluster)[: MAX_NAMED + 1])
        if living and not forget:
            shown = [{"id": str(key), "name": name, "namespace": space} for key, name, space in living[:MAX_NAMED]]
            raise errors.cluster_has_services(shown)
        Cluster.objects.filter(pk=cluster.pk).update(state=ClusterState.REMOVING)
        write_audit(cluster.organization, user, "cluster.remove", cluster, {"services_left": len(living)})
        return _request("remove", cluster, user, {}, supersede=True)


def rename(cluster: Cluster, user: User, *, name: str) -> Cluster:
    """Rename the cluster and return it; raise ClusterNameTaken when another cluster has the name."""
    if name == cluster.name:
        return cluster
    with transaction.atomic():
        before, cluster.name = cluster.name, name
        _save_named(cluster)
        write_audit(cluster.organization, user, "cluster.rename", cluster, {"before": before})
    return cluster


def change(cluster: Cluster, user: User, *, name: str | None = None, **texts: str) -> Cluster:
    """Update the cluster's name and its other settings that are texts, as far as given, and return it."""
    with transaction.atomic():
        if name is not None:
            rename(cluster, user, name=name)
        changed = {field: text for field, text in texts.items() if text != getattr(cluster, field)}
        for field, text in changed.items():
            setattr(cluster, field, text)
        cluster.save(update_fields=list(changed))
        if "log_link" in changed:
            write_audit(cluster.organization, user, "cluster.set_log_link", cluster, {"log_link": cluster.log_link})
        if "dns_domain" in changed:
            write_audit(cluster.organization, user, "cluster.set_dns_domain", cluster, {"domain": cluster.dns_domain})
        if changed.keys() & set(MIRRORS):
            mirrors = {field: getattr(cluster, field) for field in MIRRORS}
            write_audit(cluster.organization, user, "cluster.set_mirrors", cluster, mirrors)
        if changed.keys() & {"app_domain", "app_issuer"}:
            detail = {"app_domain": cluster.app_domain, "app_issuer": cluster.app_issuer}
            write_audit(cluster.organization, user, "cluster.set_app_domain", cluster, detail)
    return cluster


def configure_practice(cluster: Cluster, user: User, **wanted: Any) -> dict[str, Any]:
    """Update the settings of a practice cluster and return them."""
    if not cluster.is_practice:
        raise errors.not_practice_cluster(cluster.name)
    if not cluster.practice_id:
        raise errors.cluster_not_registered(cluster.name)
    with transaction.atomic():
        write_audit(cluster.organization, user, "cluster.configure_practice", cluster, {**wanted})
        if wanted.pop("simulated_storage", False):
            Cluster.objects.filter(pk=cluster.pk).update(has_simulated_storage=True)
        return practice.configure(cluster.practice_id, wanted)


def check_replaceable(cluster: Cluster, user: User) -> None:
    """Raise unless the user may replace the cluster's credential, and with it the server that gets its secrets."""
    if cluster.needs_approval:
        require(user, cluster.organization, "own")
    if cluster.host_id:
        raise errors.guest_credential_fixed(cluster.namespace)
    if cluster.is_practice:
        raise errors.practice_credential_fixed()


def check_not_removed(cluster: Cluster) -> None:
    """Raise ClusterNotReady for a cluster that was removed or is being removed."""
    if cluster.state == ClusterState.REMOVING:
        raise errors.cluster_being_removed(cluster.name)
    if cluster.state == ClusterState.REMOVED:
        raise errors.cluster_was_removed(cluster.name)


def _check_not_registered(organization: Organization, record: Kubeconfig, namespace: str) -> None:
    twin = Cluster.objects.filter(
        organization=organization, server=record.server.url, namespace=namespace, is_practice=False, through_agent=False
    ).exclude(state__in=[ClusterState.FAILED, ClusterState.REMOVED])
    found = twin.first()
    if found is not None:
        raise errors.already_registered(record.server.netloc, found.name, str(found.pk))


def new_cluster(organization: Organization, name: str, **fields: Any) -> Cluster:
    """Create and return the cluster's row; it replaces a failed registration of the same name."""
    failed = Cluster.objects.filter(organization=organization, name=name, state=ClusterState.FAILED)
    if organization.allowance_id:  # a simulated cluster exists until a removal deletes it, and counts so long
        failed = failed.filter(practice_id="")
    failed.exclude(services__state="present").update(state=ClusterState.REMOVED)
    cluster = Cluster(organization=organization, name=name, **fields)
    _save_named(cluster)
    return cluster


def _save_named(cluster: Cluster) -> None:
    try:
        with transaction.atomic():
            cluster.save()
    except IntegrityError:
        raise errors.cluster_name_taken(cluster.name) from None


def _free_name(organization: Organization) -> str:
    rows = Cluster.objects.filter(organization=organization).exclude(state=ClusterState.REMOVED)
    taken = set(rows.values_list("name", flat=True))
    names = ["practice", *(f"practice-{number}" for number in range(2, len(taken) + 3))]
    return next(name for name in names if name not in taken)


def _input(record: Kubeconfig, namespace: str, account: str) -> dict[str, str]:
    return {
        "account": account,
        "namespace": namespace,
        "context_namespace": record.context.namespace,
        "expires_at": _text(record.expires_at),
    }


def _text(moment: datetime | None) -> str:
    return format_time(moment, numeric_offset=True) if moment else ""


def _request(kind: str, cluster: Cluster, user: User, given: dict[str, Any], *, supersede: bool = False) -> Operation:
    return operations.request(
        kind=kind,
        organization=cluster.organization,
        subject=("cluster", cluster.pk, cluster.name),
        requested_by=user,
        input=given,
        supersede=supersede,
    )


def _services(cluster: Cluster) -> Any:
    rows = cluster.services.filter(state="present").order_by("name")
    return rows.values_list("pk", "name", "namespace")
