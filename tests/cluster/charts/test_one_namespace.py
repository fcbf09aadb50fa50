"""Every chart installs with an account limited to one namespace, and still reports what is missing there."""

import base64
import json
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml
from kubernetes import client

from anywhere.clusters.rules import access
from tests.charts.chart import CHARTS, ROOT
from tests.cluster.charts.postgresql_client import CHEAP
from tests.cluster.charts.release import LOOKING, Release

pytestmark = [pytest.mark.cluster, pytest.mark.release("postgresql")]
# A binding for each chart that supports bindings.
BOUND = {
    "spark": "kafka", "spark-job": "kafka", "jupyter": "objectStore", "model-server": "objectStore",
    "postgresql": "objectStore",
}  # fmt: skip


@pytest.fixture(scope="module")
def kubeconfig(api: client.CoreV1Api, release: Callable[[str, str], Release], namespace: str, tmp_path_factory) -> Path:
    """Return a kubeconfig of the account that the portal creates when it is limited to one namespace."""
    plan = access.plan("tenant", namespace)
    release("any", "valkey").apply_as_others(yaml.safe_dump_all(plan.objects()))
    asked = client.AuthenticationV1TokenRequest(spec=client.V1TokenRequestSpec(audiences=[], expiration_seconds=3600))
    token = api.create_namespaced_service_account_token("tenant", namespace, asked).status.token
    there = api.api_client.configuration
    authority = base64.b64encode(Path(there.ssl_ca_cert).read_bytes()).decode()
    path = tmp_path_factory.mktemp("tenant") / "kubeconfig"
    path.write_text(
        yaml.safe_dump(
            {
                "apiVersion": "v1",
                "kind": "Config",
                "current-context": "c",
                "clusters": [{"name": "c", "cluster": {"server": there.host, "certificate-authority-data": authority}}],
                "users": [{"name": "u", "user": {"token": token}}],
                "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u", "namespace": namespace}}],
            }
        )  # fmt: skip
    )
    return path


@pytest.fixture
def tenant(kubeconfig: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Make Helm authenticate as that account."""
    monkeypatch.setenv("KUBECONFIG", str(kubeconfig))


@pytest.mark.usefixtures("tenant")
@pytest.mark.parametrize("chart", CHARTS)
def test_a_chart_looks_only_at_what_the_account_may_read(release: Callable[[str, str], Release], chart: str) -> None:
    one, required = release("one", chart), ROOT / chart / "ci/required-values.yaml"
    fields = json.loads((ROOT / chart / "values.schema.json").read_text())["properties"]
    for key, name in (yaml.safe_load(required.read_text()).get("bindings", {}) if required.exists() else {}).items():
        kind = fields["bindings"]["properties"][key]["x-form"]["accepts"]
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}, "type": f"servicebinding.io/{kind}"}
        one.apply_as_others(json.dumps(secret))
    assert "kind: " in one.rendered({}, "small", *LOOKING)


@pytest.mark.usefixtures("tenant")
@pytest.mark.parametrize("chart", sorted(BOUND))
def test_a_missing_secret_is_refused(release: Callable[[str, str], Release], chart: str) -> None:
    key = BOUND[chart]
    answer = release("one", chart)._helm("template", *LOOKING, values={"bindings": {key: "not-there"}}, plan="small")
    assert "names the Secret not-there, which is not in the namespace" in answer.stderr


@pytest.mark.usefixtures("tenant")
def test_the_account_may_give_patroni_its_permissions(release: Callable[[str, str], Release]) -> None:
    orders = release("orders", "postgresql")
    orders.bring_up({**CHEAP, "replicas": 2})
    assert orders.told("server") == {"orders-0": "primary", "orders-1": "replica"}
