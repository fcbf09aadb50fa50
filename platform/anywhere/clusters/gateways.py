"""Opening a cluster: one context manager gives both gateways, with the connection policy built in."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass

from django.conf import settings
from django.utils.module_loading import import_string

from anywhere.helm.gateway import HelmGateway
from anywhere.kubernetes.access import ClusterAccess, never_cancelled
from anywhere.kubernetes.gateway import KubernetesGateway


@dataclass(frozen=True)
class Gateways:
    """The two gateways of one cluster."""

    kubernetes: KubernetesGateway
    helm: HelmGateway


Connector = Callable[..., AbstractContextManager[Gateways]]


@contextmanager
def connect(access: ClusterAccess, *, cancelled: Callable[[], bool] = never_cancelled) -> Iterator[Gateways]:
    """Yield the gateways of a cluster; `cancelled` is polled during calls and aborts them with Stopped."""
    from anywhere.helm.client import HelmClient
    from anywhere.kubernetes.client import KubernetesClient

    with (
        KubernetesClient(access, cancelled=cancelled) as kubernetes,
        HelmClient(access, kubernetes, cancelled=cancelled) as helm,
    ):
        yield Gateways(kubernetes, helm)


def open_cluster(
    access: ClusterAccess, *, cancelled: Callable[[], bool] = never_cancelled
) -> AbstractContextManager[Gateways]:
    """Return the gateways from the connector in `settings.CONNECTOR` (a fake in tests)."""
    connector: Connector = import_string(settings.CONNECTOR)
    return connector(access, cancelled=cancelled)
