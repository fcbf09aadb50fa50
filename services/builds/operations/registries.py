"""Finds the registry of a service's builds, and lets its pods pull from it."""

from __future__ import annotations

import json
from collections.abc import Iterable

from anywhere.kubernetes.gateway import KubernetesGateway, Ref
from anywhere.kubernetes.objects import secret_entries
from services.builds import selectors
from services.builds.rules import jobs
from services.builds.rules.registries import PRACTICE, Auths, ImageRegistry, auths_in
from services.core.models import Service

PULL_LABEL = "anywhere/pulls-for"


def find(kubernetes: KubernetesGateway, service: Service) -> ImageRegistry | None:
    """Return the organization's registry, else its oldest registry service on the cluster."""
    if service.cluster.is_practice:
        return PRACTICE
    own = selectors.settings_of(service.organization_id)
    if own.registry:
        # One that takes pushes without a login is known to be open.
        return ImageRegistry(
            own.registry, own.registry, own.registry, own.username, own.password or "", own.insecure,
            must_be_private=bool(own.password) and not own.allow_public,
        )  # fmt: skip
    server = selectors.registry_services(service.organization_id).filter(cluster=service.cluster_id).first()
    secret = kubernetes.find(Ref.named("Secret", server.binding["secret"], server.namespace)) if server else None
    if server is None or secret is None:
        return None
    entries = secret_entries(secret)
    push = f"{entries.get('host')}:{entries.get('port')}"
    pull = entries.get("pull-host") or push
    login = entries.get("username", ""), entries.get("password", "")
    return ImageRegistry(f"{server.pk} {pull}"[:200], push, pull, *login, is_insecure=True, is_pruned=True)


def pull_secret(service: Service) -> Ref:
    """Return the reference of a service's pull Secret."""
    return Ref.named("Secret", selectors.pull_secret_name(service), service.namespace)


def in_pull_secrets(kubernetes: KubernetesGateway, service: Service, names: Iterable[str]) -> Auths:
    """Return the logins in these Secrets of a service's namespace. One that is missing has none, as for the kubelet."""
    found = [kubernetes.find(Ref.named("Secret", name, service.namespace)) or {} for name in names]
    configs = [secret_entries(secret).get(jobs.LOGINS, "{}") for secret in reversed(found)]
    return {key: entry for config in configs for key, entry in auths_in(config).items()}


def save_pull_secret(kubernetes: KubernetesGateway, service: Service, auths: Auths) -> None:
    """Write a registry's present login. Those of earlier registries stay, for rollbacks."""
    ref = pull_secret(service)
    earlier = json.loads(secret_entries(kubernetes.find(ref) or {}).get(jobs.LOGINS, "{}")).get("auths", {})
    entries = {jobs.LOGINS: json.dumps({"auths": earlier | auths}).encode()}
    kubernetes.apply(jobs.secret(ref.name, ref.namespace, {PULL_LABEL: str(service.pk)}, entries), force=True)
