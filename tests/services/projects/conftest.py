"""The project shop, of bundled packages on a practice cluster: the app web is bound to db in another namespace."""

from __future__ import annotations

from functools import cache
from typing import Any

import pytest
from django.db.models.functions import Now

from anywhere.clusters.models import Cluster
from anywhere.launcher.paths import ROOT
from anywhere.operations import runner
from anywhere.operations.clock import Clock
from anywhere.operations.models import ACTIVE, Operation
from catalog.charts import bundled
from catalog.publishing.actions import bundled_provider, publish_archive
from services.backups import actions as backups
from services.backups.models import RepositoryMethod, VolumeBackup, VolumeRepository
from services.backups.rules.archives import ARCHIVE
from services.core.models import Service
from tests.services.backups.jobs import STORAGE
from tests.support import factories
from tests.support.waiting import wait_for

API_KEY = "key-of-the-payment-provider"


@cache
def packed(name: str) -> bytes:
    return bundled.pack_folder(ROOT / "helm-charts" / name)


class Shop:
    """`production` is the address of its environment in the API."""

    def __init__(self, beside: Service, git_url: str = "https://git.example.com/acme/shop.git") -> None:
        self.organization, self.cluster = beside.organization, beside.cluster
        self.owner = self.organization.memberships.get().user
        self.client, self.org = factories.client(self.owner), f"organizations/{self.organization.slug}/"
        beside.delete()
        Cluster.objects.update(app_domain="apps.test")
        for name in ("postgresql", "webapp"):
            publish_archive(bundled_provider(), packed(name), listing="public")
        self.install("postgresql", "db", "db", {"persistence": {"size": "8Gi"}})
        values = {
            "source": {"git": {"url": git_url, "token": "token-of-the-repository"}},
            "bindings": {"database": "db-binding.db"}, "secrets": {"API_KEY": API_KEY}, "replicas": 3,
            "env": {"REPORTS": "db-read.db.svc:5432"},
            "cron": [{"name": "bill", "schedule": "0 3 * * *", "command": "b"}],
        }  # fmt: skip
        self.install("webapp", "web", "shop", values, plan="standard", use_app_domain=True)
        assert self.work() == []
        project = self.call("post", f"{self.org}projects/", {"name": "shop", "cluster": self.cluster.name})
        self.production = f"environments/{project['environments'][0]['id']}/"

    def call(self, method: str, path: str, body: Any = None, status: int = 0) -> Any:
        response = getattr(self.client, method)(f"/api/v1/{path}", body or {})
        assert response.status_code == status if status else response.status_code < 300, response.content
        return response.json() if response.content else None

    def install(self, package: str, name: str, namespace: str, values: Any, **more: Any) -> None:
        body = {"package": package, "name": name, "namespace": namespace, "cluster": self.cluster.name}
        self.call("post", f"{self.org}services/", {**body, "values": values, **more})

    def work(self) -> list[str]:
        """Run all operations to their end, the newest first; return the titles of the failures."""
        before = list(Operation.objects.filter(state="failed").values_list("pk", flat=True))

        def has_ended() -> bool:
            active = Operation.objects.filter(state__in=ACTIVE)
            active.exclude(next_attempt_at=None).update(next_attempt_at=Now())
            for pk in active.order_by("-created_at").values_list("pk", flat=True):
                runner.run(str(pk), Clock())
            return not active.exists()

        wait_for(has_ended, "the end of all operations", 240)
        failed = Operation.objects.filter(state="failed").exclude(pk__in=before).order_by("created_at")
        return [f"{one.error['title']}: {one.error['detail']}" for one in failed]

    def service(self, namespace: str, name: str) -> Service:
        return Service.objects.get(namespace=namespace, name=name, state="present")

    def change_web(self, values: Any, namespace: str = "shop") -> None:
        self.call("patch", f"services/{self.service(namespace, 'web').pk}/", {"values": values})
        assert self.work() == []

    def add_work(self, **values: Any) -> None:
        """Give web a release command, and the worker charge with two pods."""
        workers = [{"name": "charge", "replicas": 2, "command": "work"}]
        self.change_web({"workers": workers, "release": {"command": "migrate"}, **values})

    def back_up(self) -> None:
        backups.set_storage(self.organization, self.owner, STORAGE, is_moved=False)
        db = self.service("db", "db")
        archive = VolumeRepository.objects.create(service=db, volume=ARCHIVE, method=RepositoryMethod.ARCHIVE)
        VolumeBackup.objects.create(repository=archive, snapshot="first", taken_at=db.created_at, bytes=1)


@pytest.fixture
def shop(service):
    return Shop(service)
