"""Preflight findings: code, title, detail and what to do, with the measured values as parameters. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from anywhere.clusters.rules.findings import Finding
from catalog.rules.values import find
from services.core.rules.values.cluster_layer import INDEXES, REGISTRY
from services.core.rules.values.conditions import in_force

_OTHER_CLUSTER = "Check the cluster's page, or choose another cluster."
_SMALLER = "Choose a smaller plan or another namespace, or ask for a larger quota."


# the cluster


def inventory_missing() -> Finding:
    """Return the finding of a cluster whose nodes and storage are not known."""
    return Finding(
        "warning", "preflight.inventory_missing", "The cluster's capacity is not known yet",
        "Its nodes and storage have not been read.", "Refresh the cluster, then check again.",
    )  # fmt: skip


def cluster_fault(code: str, title: str, detail: str) -> Finding:
    """Return the finding of a cluster that did not answer, or refused."""
    return Finding("error", code, title, detail, _OTHER_CLUSTER, "cluster")


def after_approval() -> Finding:
    """Return the finding of a preview that is not rendered on a cluster that needs approval."""
    detail = "The templates of these values or of this package could read the cluster's Secrets."
    return Finding("warning", "preflight.after_approval", "It is checked after its approval", detail)


def check_timed_out(detail: str) -> Finding:
    """Return the finding of a check that ran out of time in the portal, which says nothing of chart or cluster."""
    return Finding("error", "preflight.timed_out", "The check did not finish in time", detail, "Check again.")


def cluster_unreachable(reason: str) -> Finding:
    """Return the finding of an unreachable cluster."""
    return cluster_fault("cluster.unreachable", "The cluster cannot be reached", reason)


def cluster_registering() -> Finding:
    """Return the finding of a cluster that is being connected."""
    return _not_registered("The cluster is being connected", "Wait until it is connected, then check again.")


def cluster_not_registered() -> Finding:
    """Return the finding of a cluster that could not be connected."""
    fix = "See its page for the reason. Replace the credential there, or remove the cluster."
    return _not_registered("The cluster was not connected", fix)


def cluster_removed() -> Finding:
    """Return the finding of a cluster that is removed, or being removed."""
    return _not_registered("The cluster was removed", "Choose another cluster.")


def _not_registered(title: str, fix: str) -> Finding:
    return Finding("error", "cluster.not_registered", title, "", fix, "cluster")


def old_kubernetes(version: str, minimum: str) -> Finding:
    """Return the finding of a Kubernetes version that the package does not support."""
    return Finding(
        "error", "preflight.version", "The cluster's Kubernetes is too old",
        f"It runs Kubernetes {version}; the package needs {minimum} or later.",
        "Upgrade the cluster or choose another.", "cluster",
    )  # fmt: skip


def kubernetes_out_of_range(detail: str) -> Finding:
    """Return the finding of a Kubernetes version outside the chart's `kubeVersion`; `detail` is Helm's message."""
    return Finding(
        "error", "preflight.version", "The chart does not support the cluster's Kubernetes", detail,
        "Choose another cluster, or another version of the package.", "cluster",
    )  # fmt: skip


# name and namespace


def name_invalid(field: str, reason: str) -> Finding:
    """Return the finding of a name or namespace that an install would refuse."""
    return Finding("error", "preflight.name_invalid", f"The {field} cannot be used", reason, "", field)


def name_taken(reason: str) -> Finding:
    """Return the finding of a release name that is not free."""
    return Finding("error", "preflight.name_taken", "The name is taken", reason, "Choose another name.", "name")


def namespace_terminating(namespace: str) -> Finding:
    """Return the finding of a namespace that is being deleted."""
    return Finding(
        "error", "preflight.namespace_terminating", "The namespace is being deleted",
        f"Kubernetes is deleting {namespace}.", "Wait until it is deleted, or choose another.", "namespace",
    )  # fmt: skip


def namespace_not_allowed(allowed: str) -> Finding:
    """Return the finding of a credential that is restricted to another namespace."""
    return Finding(
        "error", "preflight.namespace_not_allowed", "Only one namespace may be used",
        f"The access to this cluster is restricted to {allowed}.", f"Choose the namespace {allowed}.", "namespace",
    )  # fmt: skip


def namespace_missing(namespace: str, refusal: str) -> Finding:
    """Return the finding of a namespace that does not exist and may not be created."""
    return Finding(
        "error", "preflight.namespace_missing", "The namespace does not exist",
        f"{namespace} does not exist and cannot be created: {refusal}",
        "Choose one that exists, or ask an administrator to create it.", "namespace",
    )  # fmt: skip


def pod_security_of_new_namespaces(level: str, namespace: str) -> Finding:
    """Return the finding of a level that a new namespace will enforce and no dry run could test."""
    return Finding(
        "warning", "preflight.pod_security", f"New namespaces enforce {level} Pod Security",
        f"Whether the pods comply is known once {namespace} exists.",
        "To check in advance, choose a namespace that exists.", "namespace",
    )  # fmt: skip


# other services


def binding_missing(secret: str, namespace: str) -> Finding:
    """Return the finding of a binding Secret that the values refer to but that does not exist."""
    return Finding(
        "error", "preflight.binding_missing", f"The Secret {secret} does not exist",
        f"The service needs it for a binding, and {namespace} has no such Secret.",
        "Choose the binding of an installed service, such as SERVICE-binding, or leave the value empty.",
    )  # fmt: skip


def binding_copied(source: str, namespace: str) -> Finding:
    """Return the note that credentials will be readable in another namespace."""
    return Finding(
        "note", "preflight.binding_copied", f"The credentials of {source} are copied",
        f"Anyone who may read Secrets in {namespace} can read them there. The copy is updated with every change.",
    )  # fmt: skip


def binding_blocked(source: str, source_namespace: str, namespace: str) -> Finding:
    """Return the finding of a service whose network policy refuses the namespace."""
    return Finding(
        "warning", "preflight.binding_blocked", f"{source} accepts connections from {source_namespace} only",
        f"Its network policy blocks pods in {namespace}.",
        f'Add {namespace} to "Additional namespaces" of {source} (networkPolicy.namespaces).',
    )  # fmt: skip


# storage and network


def storage_class_missing(name: str, known: Iterable[str]) -> Finding:
    """Return the finding of a storage class that the cluster does not have."""
    return Finding(
        "error", "preflight.storage_class_missing", f"The storage class {name} does not exist",
        f"The cluster has: {', '.join(known)}.", "Choose one of these.", "storageClass",
    )  # fmt: skip


def default_storage_class_missing(known: Iterable[str]) -> Finding:
    """Return the finding of volumes that name no storage class on a cluster without a default."""
    return Finding(
        "error", "preflight.no_default_storage_class", "The cluster has no default storage class",
        "The volumes name no storage class.", f"Choose one: {', '.join(known)}.", "storageClass",
    )  # fmt: skip


def storage_missing() -> Finding:
    """Return the finding of a cluster without any storage class."""
    return Finding(
        "error", "preflight.no_storage", "The cluster offers no volumes", "It has no storage class.",
        "Add one to the cluster, or turn the volume off.", "storageClass",
    )  # fmt: skip


def ingress_class_missing(name: str, known: Iterable[str]) -> Finding:
    """Return the finding of an ingress class that the cluster does not have."""
    return Finding(
        "error", "preflight.ingress_class_missing", f"The ingress class {name} does not exist",
        f"The cluster has: {', '.join(known) or 'none'}.",
        "Choose another, or create it.", "ingressClass",
    )  # fmt: skip


def ingress_controller_missing() -> Finding:
    """Return the finding of an ingress that nothing will serve."""
    return Finding(
        "warning", "preflight.no_ingress", "The cluster has no ingress controller",
        "It has no ingress class, so the address will not answer.",
        "Install an ingress controller, such as Traefik: helm install traefik traefik --repo "
        "https://traefik.github.io/charts --namespace traefik --create-namespace.",
    )  # fmt: skip


def host_taken(address: str, name: str, kind: str = "Ingress") -> Finding:
    """Return the finding of a host name that another object uses; `name` is empty if it is in another namespace."""
    by = f"The {kind} {name} of this namespace" if name else f"An {kind} of another namespace"
    return Finding(
        "error", "preflight.host_taken", f"{address} is already in use", f"{by} routes it to another service.",
        "Choose another domain, or remove it there first.", "domain",
    )  # fmt: skip


def gateway_missing(name: str) -> Finding:
    """Return the finding of a Gateway that the cluster does not have."""
    return Finding(
        "error", "preflight.gateway_missing", f"The Gateway {name} does not exist",
        "The cluster has no Gateway of the Gateway API with this name.",
        "Choose another one, or expose the service through an Ingress.", "domain",
    )  # fmt: skip


def gateway_closed(name: str, namespace: str) -> Finding:
    """Return the finding of a Gateway that accepts no routes from a namespace."""
    return Finding(
        "error", "preflight.gateway_closed", f"The Gateway {name} accepts no routes from {namespace}",
        "The allowedRoutes of its listeners say which namespaces may use it.",
        "Choose another one, or ask its owner to allow this namespace.", "domain",
    )  # fmt: skip


def gateway_without_host(name: str, host: str, patterns: Iterable[str]) -> Finding:
    """Return the finding of a domain that matches no listener of a Gateway."""
    return Finding(
        "error", "preflight.gateway_without_host", f"The Gateway {name} does not serve {host}",
        f"For this namespace it has: {', '.join(patterns)}.",
        "Choose a domain among these, or another Gateway.", "domain",
    )  # fmt: skip


def issuer_missing(kind: str, name: str) -> Finding:
    """Return the finding of a missing issuer, without which cert-manager issues no certificate."""
    return Finding(
        "error", "preflight.issuer_missing", f"The certificate issuer {name} does not exist",
        f"The cluster has no {kind} of cert-manager with this name.",
        "Choose another issuer, or create it; cert-manager has to be installed for that.", "domain",
    )  # fmt: skip


def certificate_missing(secret: str, namespace: str) -> Finding:
    """Return the finding of a TLS Secret that does not exist."""
    return Finding(
        "warning", "preflight.certificate_missing", f"The certificate {secret} does not exist",
        f"{namespace} has no such Secret, so browsers will show a certificate warning.",
        f"Create it: kubectl --namespace {namespace} create secret tls {secret} --cert=tls.crt --key=tls.key", "domain",
    )  # fmt: skip


def open_to_all(host: str) -> Finding:
    """Return the finding of a service that is about to be shared without authentication."""
    return Finding(
        "warning", "preflight.open_to_all", f"Anyone who can reach {host} can use the service",
        "It has no authentication.",
        "Choose a domain that only your own network reaches, or have the ingress controller ask for a password.",
        "domain",
    )  # fmt: skip


def load_balancer_missing(evidence: str) -> Finding:
    """Return the finding of a cluster that gives load balancers no address."""
    return Finding(
        "warning", "preflight.no_load_balancer", "Load balancers get no address here", evidence,
        "Connect from inside the cluster or by port-forward.",
    )  # fmt: skip


# capacity


def capacity_exceeded(requested: str, free: str, nodes: int) -> Finding:
    """Return the finding of pods that do not all fit on the nodes; both amounts are strings with units."""
    return Finding(
        "error", "preflight.no_room", "The cluster does not have enough free capacity",
        f"The pods request {requested}; {free} are free on {nodes} nodes, and the pods do not fit on them together.",
        "Choose a smaller plan, fewer replicas, or a cluster with more free capacity.", "plan",
    )  # fmt: skip


def disruption(text: str) -> Finding:
    """Return the finding of a change that its package declares as one of its `disruptions`."""
    return Finding("warning", "preflight.disruption", "This change interrupts clients", text)


def switchover_loss(text: str) -> Finding:
    """Return the finding of something that a service loses if a change moves its leader."""
    return Finding("warning", "preflight.switchover_loss", "This change may switch over to another server", text)


def pod_too_large(pod: str, shortages: Sequence[str]) -> Finding:
    """Return the finding of a pod that fits on no node."""
    return Finding(
        "error", "preflight.pod_too_large", f"{pod} fits on no node", "; ".join(shortages) + ".",
        "Choose a smaller plan or a cluster with larger nodes.", "plan",
    )  # fmt: skip


def architecture_missing(pod: str, wanted: Iterable[str], present: Iterable[str]) -> Finding:
    """Return the finding of a pod that runs on none of the cluster's processors."""
    return Finding(
        "error", "preflight.architecture", f"{pod} runs on {' or '.join(wanted)} only",
        f"The nodes of this cluster are {' and '.join(present)}.",
        "Add such a node, choose another cluster, or name an image that is built for these nodes.",
    )  # fmt: skip


def quota_exceeded(detail: str) -> Finding:
    """Return the finding of a quota with too little left."""
    return Finding("error", "preflight.quota", "The namespace's quota is too small", detail, _SMALLER, "namespace")


def quota_needs_limits(detail: str) -> Finding:
    """Return the finding of a quota on limits, which refuses containers that have none."""
    return Finding(
        "error", "preflight.quota", "The namespace's quota rejects containers without limits", detail,
        "Set these limits, choose another namespace, or ask for a LimitRange with defaults in this one.", "namespace",
    )  # fmt: skip


def limit_range_exceeded(detail: str) -> Finding:
    """Return the finding of containers outside of a LimitRange."""
    return Finding(
        "error", "preflight.limit_range", "The namespace limits what a container may request", detail,
        "Choose another plan or namespace.", "plan",
    )  # fmt: skip


# what the API server and Helm refuse


def objects_of_other_release(detail: str) -> Finding:
    """Return the finding of objects that another release owns."""
    return Finding(
        "error", "preflight.object_exists", "Some objects belong to another release", detail, "Choose another name.",
        "name",
    )  # fmt: skip


def objects_without_release(detail: str) -> Finding:
    """Return the finding of objects that no release owns, and which can be adopted later."""
    return Finding(
        "warning", "preflight.object_exists", "Some objects already exist",
        f"{detail} Helm did not create them and does not change them without your consent.",
        "Choose another name, or delete them first if nobody needs them.", "name",
    )  # fmt: skip


def kind_missing(kinds: str) -> Finding:
    """Return the finding of kinds that the cluster does not define."""
    return Finding(
        "error", "preflight.kind_missing", "The cluster does not serve some resource kinds", kinds,
        "Install what defines them (an operator, for example) on the cluster first.",
    )  # fmt: skip


def pod_security_violated(level: str, detail: str) -> Finding:
    """Return the finding of pods that the namespace's Pod Security level refuses."""
    return Finding(
        "error", "preflight.pod_security", f"The namespace enforces {level} Pod Security", detail,
        "Choose another namespace, or ask the package's provider.", "namespace",
    )  # fmt: skip


def permissions_missing(permissions: str) -> Finding:
    """Return the finding of a credential without the permissions, such as "list pods", that an install needs."""
    return Finding(
        "error", "preflight.forbidden", "Permissions are missing", f"The credential may not {permissions}.",
        "Replace the credential by one that may, or ask the cluster's administrator for these permissions.",
    )  # fmt: skip


def with_manifest(finding: Finding, manifest: str) -> Finding:
    """Return the finding of missing permissions with the manifest that grants them."""
    return replace(finding, fix="An administrator of the cluster can grant this with the manifest.", manifest=manifest)


def values_unusual(warnings: Iterable[tuple[str, str]]) -> Finding:
    """Return the finding of values (path, what the chart's own value is) that the chart may not expect."""
    named = [f"{path}: the chart's own value is {kind}" for path, kind in warnings]
    more = f"; and {len(named) - 5} more" if len(named) > 5 else ""
    return Finding(
        "warning", "preflight.values_unusual", "Some values differ in type from the chart's own",
        f"{'; '.join(named[:5])}{more}.", "Check them: the chart does not declare their types.",
    )  # fmt: skip


def values_unknown(names: Iterable[tuple[str, str]]) -> Finding:
    """Return the finding of values (path, path that was probably meant) that the chart does not define."""
    named = [f"{path} (did you mean {meant}?)" for path, meant in names]
    return Finding(
        "warning", "preflight.values_unknown", "Some values are unknown to the chart",
        f"Helm ignores {', '.join(named[:5])}.", "Correct their names, or leave them out.",
    )  # fmt: skip


def data_not_stored(names: Sequence[str]) -> Finding:
    """Return the finding of workloads that look as if they kept data, but have no volume."""
    return Finding(
        "warning", "preflight.data_not_stored", "It may have no persistent storage",
        f"{', '.join(names[:5])}: no persistent volume. If it stores data, that is lost with each restart and upgrade.",
        "If it needs to keep data, set a size for its storage, or turn its persistence on, in the values.",
    )  # fmt: skip


def schema_not_used(reason: str) -> Finding:
    """Return the finding of a chart whose values.schema.json the portal cannot use."""
    return Finding(
        "warning", "preflight.schema_not_used", "The values were not validated against the chart's schema", reason,
        "Check names and types yourself, for example with helm template.",
    )  # fmt: skip


def objects_invalid(detail: str) -> Finding:
    """Return the finding of objects that the API server refuses as invalid."""
    return Finding(
        "error", "preflight.invalid", "The cluster rejects some objects", detail,
        "Change the values these come from, or ask the package's provider.",
    )  # fmt: skip


def schedule_invalid(detail: str) -> Finding:
    """Return the finding of a schedule that no CronJob can have."""
    fix = "Correct the schedule: 0 3 * * 0 is 03:00 on Sundays."
    return Finding("error", "preflight.invalid", "A schedule is not valid", detail, fix)


def admission_refused(detail: str) -> Finding:
    """Return the finding of objects that an admission policy refuses."""
    return Finding(
        "error", "preflight.admission", "An admission policy of the cluster rejects some objects", detail,
        "Change the values these come from, or ask the cluster's administrator about the policy.",
    )  # fmt: skip


def chart_refused(code: str, title: str, detail: str) -> Finding:
    """Return the finding of a chart that rejects the values or the state of the cluster."""
    return Finding("error", code, title, detail, "Change the values.")


def release_too_large(reason: str) -> Finding:
    """Return the finding of a release that does not fit into Helm's record."""
    return Finding(
        "error", "preflight.release_too_large", "The release is too large for Helm", reason,
        "Put large texts into a ConfigMap of their own and name it in the values, or choose a smaller chart.",
    )  # fmt: skip


def subcharts_missing(objects: Sequence[str]) -> Finding:
    """Return the finding of a release that was adopted with a chart that lacks its subcharts."""
    return Finding(
        "error", "preflight.subcharts_missing", "The chart lacks the subcharts of the release",
        f"The change would delete {', '.join(objects)}.",
        "Publish the whole chart under a new version number, and change the service to that version.",
    )  # fmt: skip


def downloads(definition: Mapping[str, Any], values: Mapping[str, Any]) -> list[Finding]:
    """Return what the pods fetch besides their images: a warning where a mirror hints at a cluster without internet."""
    return [
        Finding(
            "warning" if find(values, REGISTRY) and address in INDEXES.values() else "note", "preflight.downloads",
            f"Its pods have to reach {address}", one["text"],
            f"If they cannot, give the cluster {'a' if address in INDEXES.values() else 'another'} mirror, "
            f"or set {one['path']}.", one["path"],
        )
        for one in in_force(definition.get("requires", {}).get("downloads"), values)
        for address in [find(values, one["path"])]
    ]  # fmt: skip


def unsupported_cluster(kind: str, reason: str, fix: str) -> Finding:
    """Return the finding of a package that cannot work, with these values, on a kind of cluster."""
    return Finding(
        "error", "preflight.unsupported_cluster", f"It does not work on {kind}", reason,
        fix or "Choose another cluster.",
    )  # fmt: skip


def ipv6_services() -> Finding:
    """Return the finding of a cluster with IPv6, for a package that says nothing against it."""
    return Finding(
        "note", "preflight.ipv6", "The cluster's Services have IPv6 addresses",
        "A server that listens only on 0.0.0.0 gets no requests here.", "Let your own apps listen on [::].",
    )  # fmt: skip


def other_dns_domain(given: str, of_cluster: str) -> Finding:
    """Return the finding of a release whose addresses are not in the cluster's domain."""
    return Finding(
        "warning", "preflight.dns_domain", f"The cluster's DNS domain is {of_cluster}",
        f"The service's addresses end in {given}, and may not resolve.",
        "Remove clusterDomain from the values, or correct the cluster's DNS domain.", "clusterDomain",
    )  # fmt: skip


def images_not_mirrored(images: Sequence[str], mirror: str) -> Finding:
    """Return the finding of images that the cluster's mirror does not replace."""
    return Finding(
        "warning", "preflight.not_mirrored", f"Not every image is pulled from {mirror}",
        f"The nodes have to reach {', '.join(images)}.", "If they cannot, name the mirror in these images' values.",
    )  # fmt: skip


def selinux_level_missing(workloads: Sequence[str]) -> Finding:
    """Return the finding of pods with volumes, each of which would get a random SELinux level."""
    return Finding(
        "warning", "preflight.selinux", "A backup can lock it out of its volumes",
        f"The pods of {', '.join(workloads)} have no SELinux level. Where nodes enforce SELinux, a second pod that "
        "mounts their volume relabels it.",
        "Set seLinuxOptions.level in the pods' security context, such as s0:c100,c200. Backup jobs then use the same"
        " level.",
    )  # fmt: skip
