"""A release on a practice cluster, which a person edits by hand."""

from __future__ import annotations

import logging
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

import pytest
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from anywhere.helm.gateway import ReleaseRequest
from anywhere.operations import runner
from anywhere.operations.models import Operation, State
from services.core.models import Service
from services.healing import live, policy
from services.policies.models import Policy
from services.policies.operations import sweep
from tests.practice.session import Session
from tests.support.charts import DEPLOYMENT, STATEFUL_SET, write_chart

PASSWORD = "correct-horse-battery"
OBJECTS = {
    "deployment.yaml": DEPLOYMENT + "          env: [{name: A, value: a}, {name: B, value: $(A)}]\n",
    "set.yaml": STATEFUL_SET.replace("{{ .Release.Name }}", "store"),
    "config.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {mode: fast}}",
    "secret.yaml": f"{{apiVersion: v1, kind: Secret, metadata: {{name: web}}, stringData: {{key: {PASSWORD}}}}}",
}
WEB, STORE = (f"/apis/apps/v1/namespaces/default/{one}" for one in ("deployments/web", "statefulsets/store"))
CONFIG, SECRET = (f"/api/v1/namespaces/default/{one}/web" for one in ("configmaps", "secrets"))
CONTAINER = "spec.template.spec.containers[name=main]"


@dataclass
class Shop:
    service: Service
    practice: Session
    now: datetime

    def edit(self, path: str, patch: Any, manager: str = "kubectl-edit") -> None:
        kind = "json" if isinstance(patch, list) else "strategic-merge"
        reply = self.practice.call("PATCH", f"{path}?fieldManager={manager}", patch, f"application/{kind}-patch+json")
        assert reply.code == 200, reply

    def edit_container(self, manager: str = "kubectl-edit", **fields: Any) -> None:
        self.edit(WEB, {"spec": {"template": {"spec": {"containers": [{"name": "main", **fields}]}}}}, manager)

    def container(self) -> Any:
        return self.practice.get(WEB)["spec"]["template"]["spec"]["containers"][0]

    def drift(self) -> list[str]:
        return sorted(one.text for one in live.read(self.service).differences)

    def fall_sick(self, service: Service | None = None) -> None:
        Service.objects.filter(pk=(service or self.service).pk).update(verdict="failed", health_since=self.now)
        policy.add_and_wake(self.now)  # the periodic task sees it within a minute, however far a test then jumps

    def after(self, works: bool = True, **length: float) -> list[str]:
        """Let time pass, run the periodic tasks and the operations that they request, and return their summaries."""
        self.now += timedelta(**length)
        policy.add_and_wake(self.now)
        sweep.sweep(self.service.cluster_id, self.now)
        summaries = []
        for operation in Operation.objects.filter(state=State.QUEUED):
            if works:
                assert runner.run(str(operation.pk)) == "succeeded", Operation.objects.get(pk=operation.pk).error
            summaries.append(operation.summary)
        return summaries

    @property
    def policy(self) -> Policy:
        return Policy.objects.get(service=self.service, kind="healing")


@pytest.fixture
def shop(transactional_db, service, practice, tmp_path, caplog):
    practice.configure(ready_seconds=0)
    request = ReleaseRequest("web", "default", write_chart(tmp_path / "charts", "web", OBJECTS), owner=str(service.pk))
    with open_cluster(access_of(service.cluster)) as gateways:
        gateways.helm.install_or_upgrade(request)
    made = Shop(service, practice, timezone.now())
    made.after()
    yield made
    assert not [record for record in caplog.get_records("call") if record.levelno >= logging.ERROR]
