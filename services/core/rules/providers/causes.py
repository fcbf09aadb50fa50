"""Failure descriptions shown to providers: a fixed text for each error code.

Error titles name images, objects and values of the organization that owns the service, so others must not see them.
"""

from __future__ import annotations

import re

_EXITED = r"[Cc]ontainer \S+ (exited -?\d+|keeps exiting and is restarted)"
TITLES = {
    "archive.too_large": "The chart and its values are too large",
    "backup.failing": "Its backups fail or are overdue",
    "backup.not_taken": "The backup before the change failed",
    "chart.bad_manifest": "The chart rendered something that is not a Kubernetes object",
    "chart.manifest_too_large": "The chart rendered more than a release can hold",
    "chart.not_in_cache": "The archive of the chart was missing",
    "cluster.admission_refused": "A policy of the cluster refused an object",
    "cluster.forbidden": "The portal's account lacks a permission",
    "cluster.invalid": "The cluster refused an object as invalid",
    "cluster.pod_security": "Pod Security refused the pods",
    "cluster.timed_out": "The cluster did not answer in time",
    "cluster.unauthorized": "The cluster refused the portal's credential",
    "cluster.unreachable": "The cluster could not be reached",
    "container.cannot_start": "A container could not start",
    "container.exited": "A container stopped with an error",
    "container.not_ready": "A container did not become ready",
    "container.out_of_memory": "A container needed more memory than its limit",
    "image.invalid_name": "The name of an image is not valid",
    "image.never_pulled": "An image is not on the node, and pulling is forbidden",
    "image.not_found": "An image was not found",
    "image.pull_denied": "The registry requires a login for an image",
    "image.rate_limited": "The registry of an image limits the rate of pulls",
    "image.registry_unreachable": "The registry of an image could not be reached",
    "job.failed": "A job failed",
    "operation.cancelled": "It was cancelled",
    "operation.deadline_passed": "It timed out",
    "placement.no_node": "No node has enough free capacity",
    "placement.rules": "No node fits the placement rules",
    "placement.taint": "The nodes do not accept the pods (taints)",
    "placement.volume_elsewhere": "The volume is on another node or in another zone",
    "preflight.no_room": "No node has enough free capacity",
    "preflight.pod_too_large": "No node is large enough",
    "preflight.quota": "A quota of the namespace is exceeded",
    "quota.exceeded": "A quota of the namespace is exceeded",
    "release.busy": "Another change of the release was in progress",
    "release.install_failed": "Its install failed",
    "release.owned_by_other": "An object belongs to another release",
    "role.failover": "It failed over",
    "management.beyond_limits": "The change would resize the service beyond its customer's limits",
    "rollout.needs_approval": "The cluster requires approval for the update",
    "rollout.starter_rights_lost": "The person who started the rollout may no longer act for the provider",
    "rollout.rights_lost": "The person who allowed automatic updates may no longer change the service",
    "service.bad_values": "Its values do not fit the new version",
    "service.change_refused": "The package does not allow an upgrade from the previous version",
    "settle.too_slow": "It did not become ready in time",
    "storage.almost_full": "A volume is almost full",
    "storage.claim_pending": "A volume was not provisioned",
    "storage.class_missing": "The storage class does not exist",
    "storage.full": "A volume is full",
    "storage.no_default_class": "The cluster has no default storage class",
    "storage.not_expandable": "A volume cannot be expanded",
    "storage.provisioning_failed": "A volume could not be provisioned",
    "storage.no_provisioner": "The provisioner of a storage class does not answer",
    "upkeep.overdue": "Its scheduled maintenance is overdue",
    "workload.no_progress": "The pods did not become ready in time",
}
AREAS = {
    "archive": "The archive of the chart could not be used",
    "backup": "A backup or its restore failed",
    "binding": "The credentials could not be published",
    "capacity": "No node has enough free capacity",
    "chart": "The chart could not be applied",
    "cluster": "The cluster refused or did not answer",
    "command": "A command of the package failed",
    "container": "A container is not running",
    "health": "It does not work as before",
    "helm": "Helm stopped with an error",
    "image": "An image could not be pulled",
    "job": "A job did not finish",
    "network": "No address was assigned",
    "object": "An object did not become ready",
    "operation": "The operation was stopped",
    "placement": "The pods could not be scheduled",
    "pod": "A pod failed",
    "policy": "A policy of the cluster refused it",
    "portal": "An internal error of the portal",
    "preflight": "A preflight check failed",
    "probe": "It does not work for clients",
    "quota": "A quota of the namespace is exceeded",
    "release": "Helm's record of the release blocked it",
    "role": "It does not accept writes",
    "scale": "It could not be scaled",
    "service": "The request was refused",
    "settle": "It did not become ready in time",
    "storage": "A volume could not be used",
    "test": "A test of the chart failed",
    "workload": "The pods did not become ready",
}
OTHER = "Another cause"
INSTALL_FAILED = "It was not installed"  # begins the reason of such a service, before the title of the error
UPKEEP_CODES = ("backup.failing", "upkeep.overdue")  # alerts for a managing provider, besides those about health
CUSTOMER_SIDE = (  # the starts of codes
    "capacity.",
    "cluster.",
    "network.no_address",
    "placement.no_node",
    "placement.rules",
    "placement.taint",
    "pod.no_sandbox",
    "pod.node_lost",
    "policy.webhook_away",
    "preflight.architecture",
    "preflight.binding_missing",
    "preflight.certificate_missing",
    "preflight.forbidden",
    "preflight.gateway_",
    "preflight.host_taken",
    "preflight.ingress_class_missing",
    "preflight.issuer_missing",
    "preflight.limit_range",
    "preflight.name_taken",
    "preflight.namespace_",
    "preflight.no_",
    "preflight.object_exists",
    "preflight.pod_too_large",
    "preflight.quota",
    "preflight.storage_class_missing",
    "preflight.version",
    "quota.",
    "storage.attach_failed",
    "storage.cannot_grow",
    "storage.class_missing",
    "storage.no_",
    "storage.provisioning_failed",
)


def title_of(code: str) -> str:
    """Return the generic description of an error code."""
    if code.startswith("rule."):  # the name is the package's own
        return f"The alert rule {code.removeprefix('rule.')} fires"
    return TITLES.get(code) or AREAS.get(code.partition(".")[0], OTHER)


def without_quotes(text: str) -> str:
    """Return a text that ends with the reason of a verdict, without what that quotes from an error or a log."""
    before_quote = re.search(rf"{re.escape(INSTALL_FAILED)}|{_EXITED}(?=: )", text)
    return f"{text[: before_quote.end()]}." if before_quote else text


def is_on_customer_side(code: str) -> bool:
    """Return whether only whoever runs the cluster can remove this cause."""
    return code.startswith(CUSTOMER_SIDE)


def customer_side_note(provider: str) -> str:
    """Return the sentence that tells a customer not to wait for the provider."""
    return f"The cause is in your cluster, so {provider} cannot repair it and was not alerted."
