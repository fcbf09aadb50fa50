"""Read queries for clusters."""

from __future__ import annotations

from typing import Any
from uuid import UUID

from django.db.models import Case, Count, IntegerField, Q, QuerySet, Value, When
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.clusters.connection import address_policy
from anywhere.clusters.errors import KubeconfigRefused
from anywhere.clusters.models import Cluster, ClusterShare, ClusterState, Credential
from anywhere.clusters.rules import access as access_rules
from anywhere.clusters.rules import kubeconfig as rules
from anywhere.clusters.rules.facts import DEFAULT_DOMAIN, MIRRORS
from anywhere.clusters.rules.findings import Finding
from anywhere.clusters.rules.kubeconfig_record import Kubeconfig
from anywhere.operations.models import ACTIVE, Operation


def present() -> QuerySet[Cluster]:
    """Return the clusters that were not removed."""
    return Cluster.objects.select_related("organization").exclude(state=ClusterState.REMOVED)


def clusters(organization: Organization, query: str = "") -> QuerySet[Cluster]:
    """Return the organization's clusters with the number of services on each; `query` searches name and server."""
    rows = with_counts(present().filter(organization=organization))
    if query:
        rows = rows.filter(Q(name__icontains=query) | Q(server__icontains=query))
    return rows


def registrations(cluster: Cluster, *, removed: bool = False) -> QuerySet[Cluster]:
    """Return all registrations of the same physical cluster in any organization, including this one.

    A cluster is identified by the uid of its kube-system namespace, or by its address if the account may not read that.
    """
    itself = Q(pk=cluster.pk)
    same = Q(server=cluster.server, is_practice=cluster.is_practice) if cluster.server else itself
    if cluster.identity:
        same = Q(identity=cluster.identity) | (same & Q(identity=""))
    return (Cluster.objects.all() if removed else present()).filter(itself | same)


def shared(cluster: Cluster) -> dict[str, Any]:
    """Return {registrations, by_others}: the organization's other registrations, and whether others use the cluster."""
    twins = registrations(cluster).exclude(pk=cluster.pk).exclude(state=ClusterState.FAILED)
    return {
        "registrations": list(twins.filter(organization=cluster.organization_id).order_by("name")),
        "by_others": twins.exclude(organization=cluster.organization_id).exists(),
    }


def guest_namespaces(cluster: Cluster) -> set[str]:
    """Return the namespaces of the physical cluster that belong to guests; a guest's credential reaches no other's."""
    if cluster.host_id:
        return set()
    shares = ClusterShare.objects.filter(host__in=registrations(cluster), is_ready=True)
    return set(shares.values_list("namespace", flat=True))


def account_sharer(cluster: Cluster, credential: Credential) -> Cluster | None:
    """Return another registration that uses the same account, which earlier versions of the portal allowed."""
    same = Q(credentials__service_account=credential.service_account, credentials__namespace=credential.namespace)
    return registrations(cluster).exclude(pk=cluster.pk).filter(same, credentials__purpose="portal").first()


def portal_account(cluster: Cluster) -> tuple[str, str]:
    """Return (namespace, name) of the service account that the portal uses there; the name may be ""."""
    accounts = cluster.credentials.filter(purpose="portal").values_list("namespace", "service_account")
    return accounts.first() or ("", "")


def with_counts(rows: QuerySet[Cluster]) -> QuerySet[Cluster]:
    """Return the clusters with `services_count` and the portal's credential prefetched."""
    counted = rows.annotate(services_count=Count("services", filter=Q(services__state="present")))
    return counted.prefetch_related("credentials")


def last_operations(organization: Organization, cluster: UUID | None = None) -> dict[UUID, Operation]:
    """Return the active or else the last operation of each cluster of the organization, by the cluster's id."""
    rows = Operation.objects.filter(organization=organization, subject_type="cluster")
    if cluster is not None:
        rows = rows.filter(subject_id=cluster)
    first = Case(When(state__in=ACTIVE, then=Value(0)), default=Value(1), output_field=IntegerField())
    latest = rows.annotate(first=first).order_by("subject_id", "first", "-created_at").distinct("subject_id")
    found = latest.select_related("organization", "requested_by").defer("input_blob")
    return {operation.subject_id: operation for operation in found if operation.subject_id}


def options(cluster: Cluster) -> dict[str, Any]:
    """Return the choices offered by the install form, from the last inventory."""
    seen, guests = cluster.inventory or {}, guest_namespaces(cluster)
    return {
        "namespaces": [
            one for one in seen.get("namespaces") or [] if not one.get("terminating") and one["name"] not in guests
        ],
        "storage_classes": seen.get("storage_classes") or [],
        "ingress_classes": seen.get("ingress_classes") or [],
    }


def inspect(
    organization: Organization,
    kubeconfig: str,
    context: str | None = None,
    *,
    namespace: str = "",
    allow_insecure_tls: bool = False,
) -> dict[str, Any]:
    """Return what a kubeconfig holds and what registering would create; nothing is stored, nothing is connected to.

    Without a context that applies, `chosen` is None and a finding asks for one.
    """
    document = rules.read(kubeconfig)
    record: Kubeconfig | None = None
    findings: list[Finding] = []
    try:
        record = document.choose(
            context, now=timezone.now(), policy=address_policy(), allow_insecure_tls=allow_insecure_tls
        )
    except KubeconfigRefused as refused:
        if refused.code != "kubeconfig.context_required":
            raise
        findings.append(
            Finding("error", refused.code, "Choose a context", refused.detail, "Choose one from the list.", "context")
        )
    return {
        "contexts": [vars(one) for one in document.contexts],
        "current_context": document.current_context or None,
        "chosen": _chosen(record) if record else None,
        "dropped": list(document.dropped),
        "will_create": access_rules.plan(
            access_rules.account_name(organization.pk, record.server.url if record else "", namespace), namespace
        ).as_dict(),
        "findings": [one.as_dict() for one in (*findings, *(record.findings if record else ()))],
    }


def _chosen(record: Kubeconfig) -> dict[str, Any]:
    return {
        "context": record.context.name,
        "server": record.server.url,
        "host": record.server.netloc,
        "ca_fingerprint": record.authority.fingerprint if record.authority else None,
        "credential": record.credential,
        "expires_at": record.expires_at,
        "namespace": record.context.namespace or None,
    }


def dns_domain(cluster: Cluster) -> str:
    """Return the suffix of the cluster's Service names: as set, else as last read, else the usual one."""
    return _setting(cluster, "dns_domain") or (cluster.inventory or {}).get("dns_domain") or DEFAULT_DOMAIN


def facts_of(cluster: Cluster) -> dict[str, Any]:
    """Return what a new service takes from its cluster; empty for a usual cluster without mirrors."""
    seen, domain = cluster.inventory or {}, dns_domain(cluster)
    may_have_selinux = seen.get("selinux") or ("nodes" in seen and not seen["nodes"])  # hidden, or none has started
    facts = {
        "dns_domain": "" if domain == DEFAULT_DOMAIN else domain,
        "openshift": seen.get("openshift"),
        "selinux": may_have_selinux and not seen.get("openshift"),  # which assigns the levels itself
        **{name: _setting(cluster, name) for name in MIRRORS},
    }
    return {name: value for name, value in facts.items() if value}


def _setting(cluster: Cluster, name: str) -> str:
    """Return a setting of the cluster; a guest without its own has its host's."""
    return str(getattr(cluster, name) or (getattr(cluster.host, name) if cluster.host else ""))
