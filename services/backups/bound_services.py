"""Whether a restored service would find the services that its original is bound to."""

from __future__ import annotations

from collections.abc import Mapping
from copy import copy
from typing import Any

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.clusters.models import Cluster
from anywhere.kubernetes.errors import GatewayError
from anywhere.kubernetes.gateway import Ref
from services.backups import applications, errors
from services.backups.rules import copies
from services.core.models import Service
from services.core.rules.network.binding_names import qualified
from services.core.selectors import bindings


def check_within_reach(source: Service, values: Mapping[str, Any], cluster: Cluster, namespace: str) -> None:
    """Raise when the values name a binding of the original that the new service's cluster or namespace lacks."""
    restored = copy(source)
    restored.values, restored.namespace = dict(values), namespace
    named = sorted(bindings.named_secrets(restored))
    for other in bindings.bound_to(source):
        used = bindings.secrets_used(source, other)
        for home, secret in named:
            is_there = bindings.services_by_secret(cluster, {qualified(secret, home): home})
            written = secret if home == namespace and copies.path_with(values, secret) else qualified(secret, home)
            if secret in used and not is_there and _lacks_secret(cluster, namespace, written):
                database = applications.database_of(source)  # which an application's copy may not share
                may_share = cluster.pk == other.cluster_id and not (database and database.service == other)
                original = qualified(secret, other.namespace) if may_share else ""
                path = copies.path_with(values, written)
                raise errors.binding_out_of_reach(other.name, f"{cluster.name}/{home}", path, original)


def _lacks_secret(cluster: Cluster, namespace: str, name: str) -> bool:
    """Return whether no such Secret was made by hand either. If the cluster does not say, the install's check does."""
    try:
        with open_cluster(access_of(cluster)) as gateways:
            return gateways.kubernetes.find(Ref.named("Secret", name, namespace)) is None
    except GatewayError:
        return False
