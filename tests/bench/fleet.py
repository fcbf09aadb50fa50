"""Many simulated clusters in the database of a running portal. Import it after Django is set up.

All but a few are registrations of one practice cluster: to the portal, each has its own connections and objects.
"""

from __future__ import annotations

import base64
from datetime import timedelta
from pathlib import Path

import yaml
from django.utils import timezone

from anywhere.accounts.models import Organization
from anywhere.clusters.models import Cluster, Credential
from practice import client
from practice.clock import stamp
from practice.controllers import containers
from services.core.models import Service
from services.healing import policy as healing
from tests.practice.conftest import PracticeServer
from tests.practice.session import Session
from tests.support import factories

SERVICES = 50  # on each cluster, each a Deployment with two pods
NAMESPACE = "seed-000"
SEPARATE = 10  # clusters with objects of their own, in which pods can crash
PER_ORGANIZATION = 10


class Fleet:
    """The clusters. Those with objects of their own belong to the administrator's organization."""

    def __init__(self, server: PracticeServer, folder: Path) -> None:
        self.server = server
        self.sessions: list[Session] = [server.cluster(folder, fail="crash_loop") for _ in range(SEPARATE + 1)]
        for session in self.sessions:
            client.seed(server.home, session.id, SERVICES)
        config = yaml.safe_load(self.sessions[0].kubeconfig.read_text())
        self.authority = base64.b64decode(config["clusters"][0]["cluster"]["certificate-authority-data"])
        self.owner = Organization.objects.get(slug="home")
        self.package = factories.package()
        self.clusters: list[Cluster] = []
        self.crashed: list[Service] = []

    def grow(self, count: int, *, with_services: bool) -> None:
        """Register clusters until there are `count`."""
        for number in range(len(self.clusters), count):
            if number and number % PER_ORGANIZATION == 0:
                self.owner = factories.organization()
            session = self.sessions[min(number, SEPARATE)]
            authority = b"\n" * number + self.authority  # equal ones would share a TLS context
            cluster = factories.cluster(self.owner, server=session.server, ca_data=authority, reachable=None)
            if with_services:
                self.add_services(cluster)
            credential = Credential(cluster=cluster, kind="token", renewed_at=timezone.now())
            credential.expires_at = timezone.now() + timedelta(days=30)
            credential.secret = {"token": session.token}
            credential.save()
            self.clusters.append(cluster)

    def settle(self) -> None:
        """Do the one-time work for new services, and spread the inventories over their period of five minutes."""
        for _ in range(0, len(self.clusters) * SERVICES, healing.BATCH):
            healing.add_and_wake(timezone.now())
        for number, cluster in enumerate(self.clusters):
            due_at = timezone.now() + timedelta(seconds=300 * number / len(self.clusters))
            Cluster.objects.filter(pk=cluster.pk).update(inventory_due_at=due_at)

    def add_services(self, cluster: Cluster) -> None:
        """Create a service for each release of a cluster."""
        place = {"organization": cluster.organization, "cluster": cluster, "namespace": NAMESPACE}
        release = {"package": self.package, "version": self.package.latest, "applied_generation": 1}
        services = [Service(name=f"release-{number:05d}", **place, **release) for number in range(SERVICES)]
        for service in services:
            service.rendered_secrets = []
        Service.objects.bulk_create(services)

    def crash(self) -> Service:
        """Put a pod of one more service into a crash loop, on each separate cluster in turn."""
        release, number = divmod(len(self.crashed), SEPARATE)
        service = Service.objects.get(cluster=self.clusters[number], name=f"release-{release:05d}")
        session, pods = self.sessions[number], f"/api/v1/namespaces/{NAMESPACE}/pods"
        pod = session.get(f"{pods}?labelSelector=app.kubernetes.io/instance%3D{service.name}")["items"][0]
        containers.crash(pod, 1, stamp())
        assert session.call("PUT", f"{pods}/{pod['metadata']['name']}/status", pod).code == 200
        self.crashed.append(service)
        return service
