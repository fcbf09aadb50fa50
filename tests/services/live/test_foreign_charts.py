"""Charts that depend on their cluster, installed and upgraded by the real Helm on a practice cluster."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from anywhere.operations.models import Operation
from catalog.actions import publish_archive
from catalog.models import Version
from services.actions import service_requests
from services.models import Service
from tests.catalog.archives import CHART, chart
from tests.services.operations.conftest import finish
from tests.support import factories

pytestmark = pytest.mark.django_db(transaction=True)
CONFIG_MAP = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: found}\ndata:\n  value: "
CLUSTER_ID = '{{ (lookup "v1" "Namespace" "" "kube-system").metadata.uid | quote }}'
GADGETS = """\
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gadgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: gadgets, kind: Gadget}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
"""


@pytest.fixture
def publish(service: Service) -> Callable[..., Version]:
    """Return a function that publishes a chart without workloads."""
    provider = factories.provider(service.organization, "team")

    def do(files: dict[str, str], number: str = "1.0.0", metadata: str = "") -> Version:
        whole: dict[str, Any] = {"templates/deployment.yaml": None, "templates/a.yaml": CONFIG_MAP + "a", **files}
        return publish_archive(provider, chart(whole, metadata=CHART.replace("1.0.0", number) + metadata))

    return do


def request_install(beside: Service, version: Version) -> tuple[Service, Operation]:
    owner = beside.organization.memberships.get().user
    return service_requests.request_install(
        beside.organization, owner, cluster=beside.cluster, version=version, name="app", namespace="app"
    )


def request_upgrade(service: Service, version: Version) -> Operation:
    return service_requests.request_change(service, service.requested_by, {"version": version})


def findings(beside: Service, version: Version) -> list[dict[str, Any]]:
    """Return the errors of preflight."""
    question = service_requests.request_preflight(
        beside.organization, beside.organization.memberships.get().user, version=version, plan=None, values={},
        name="app", namespace="app", clusters=[beside.cluster],
    )  # fmt: skip
    return [one for one in finish(question).result["clusters"][0]["findings"] if one["level"] == "error"]


def test_a_chart_that_needs_the_result_of_a_lookup_is_installed_and_upgraded(service, practice, publish):
    files = {"templates/a.yaml": CONFIG_MAP + CLUSTER_ID, "crds/gadgets.yaml": GADGETS}
    installed, operation = request_install(service, publish(files))
    assert finish(operation).state == "succeeded", operation.error
    cluster_id = practice.get("/api/v1/namespaces/kube-system")["metadata"]["uid"]
    assert practice.get("/api/v1/namespaces/app/configmaps/found")["data"] == {"value": cluster_id}
    upgrade = finish(request_upgrade(installed, publish(files, "1.1.0")))
    assert upgrade.state == "succeeded", upgrade.error["detail"]


def test_preflight_names_a_kubernetes_that_the_chart_does_not_allow(service, publish):
    version = publish({}, metadata="kubeVersion: '<1.20.0-0'\n")
    assert [one["code"] for one in findings(service, version)] == ["preflight.version"]
