"""The health rules against their cases: <kind>/<verdict>_<case>.yaml for one object, service/ and cause/ for all."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
import yaml

from anywhere.kubernetes import health_inputs
from anywhere.kubernetes.health import ORDER, Cause, Health
from anywhere.kubernetes.kinds import assess
from anywhere.kubernetes.release_health import cause, service_health
from anywhere.kubernetes.release_health.causes import main_cause
from anywhere.kubernetes.release_health.event_causes import refused_pods

HERE = Path(__file__).parent
CASES = sorted(HERE.glob("*/*.yaml"))
OF_OBJECTS = [path for path in CASES if path.parent.name not in ("service", "cause")]
OF_SERVICES = sorted(HERE.glob("service/*.yaml"))
OF_CAUSES = sorted(HERE.glob("cause/*.yaml"))


def _name(path: Path) -> str:
    return f"{path.parent.name}/{path.stem}"


def _load(path: Path) -> dict[str, Any]:
    return yaml.safe_load(path.read_text())


def _check(found: Health | Cause, case: dict[str, Any], text: str) -> None:
    assert case.get("code", found.code) == found.code
    assert text or not case.get("names")
    assert all(name in text for name in case.get("names", [])), text


def test_there_are_cases_for_every_verdict() -> None:
    assert len(CASES) >= 60
    assert {path.stem.split("_")[0] for path in OF_OBJECTS + OF_SERVICES} == set(ORDER)


@pytest.mark.parametrize("path", OF_OBJECTS, ids=_name)
def test_an_object_has_the_health_its_case_says(path: Path) -> None:
    case = _load(path)
    found = assess(case["object"], case.get("now"))
    assert found.verdict == path.stem.split("_")[0], found
    _check(found, case, found.reason)


@pytest.mark.parametrize("path", OF_SERVICES, ids=_name)
def test_a_service_has_the_health_its_case_says(path: Path) -> None:
    case = _load(path)
    found = service_health(
        case.get("objects", []),
        case.get("pods", []),
        case.get("claims", []),
        case.get("events", []),
        case["now"],
        missing=case.get("missing", []),
        progressing_since=case.get("progressing_since"),
    )
    assert found.verdict == path.stem.split("_")[0], found
    _check(found, case, found.reason)


@pytest.mark.parametrize("path", [path for path in OF_SERVICES if "crash" in path.stem], ids=_name)
def test_trimmed_crashed_pods_give_the_same_verdict(path: Path) -> None:
    case = _load(path)
    found = service_health(case["objects"], [health_inputs.pod(one) for one in case["pods"]], now=case["now"])
    assert found.verdict == service_health(case["objects"], case["pods"], now=case["now"]).verdict


@pytest.mark.parametrize("path", OF_CAUSES, ids=_name)
def test_a_cause_is_named_only_when_waiting_does_not_help(path: Path) -> None:
    case = _load(path)
    found = cause(
        case.get("objects", []), case.get("pods", []), case.get("events", []), case.get("claims", []), case["now"]
    )
    assert (found is not None) == path.stem.startswith("certain_"), found
    _check(found or Cause("", "", "", "", "", ""), case, found.title if found else "")


NO_RESPONSE = "dial tcp 10.96.0.1:443: connect: connection refused"
NAMESPACE = "https://10.96.0.1:443/api/v1/namespaces/shop"
CALICO = "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default"


@pytest.mark.parametrize(
    ("reason", "message", "is_certain"),
    [
        ("FailedMount", "failed to sync secret cache: timed out waiting for the condition", False),
        ("FailedMount", "failed to sync configmap cache: timed out waiting for the condition", False),
        ("FailedMount", f'failed to fetch token: Post "{NAMESPACE}/serviceaccounts/db/token": {NO_RESPONSE}', False),
        ("FailedMount", f'failed to fetch PVC from API server: Get "{NAMESPACE}/persistentvolumeclaims/a": EOF', False),
        ("FailedMount", 'failed to fetch PVC from API server: persistentvolumeclaims "a" not found', True),
        ("FailedMount", "mount failed: exit status 32: mount.nfs: Connection refused", True),
        ("FailedCreatePodSandBox", f'error getting ClusterInformation: Get "{CALICO}": {NO_RESPONSE}', False),
        ("FailedCreatePodSandBox", f'Get "{CALICO}": x509: certificate signed by unknown authority', True),
        ("CreateContainerConfigError", "failed to sync secret cache: timed out waiting for the condition", False),
        ("CreateContainerConfigError", 'secret "db-auth" not found', True),
    ],
)
def test_a_pod_whose_node_did_not_reach_the_api_server_is_waited_for(reason, message, is_certain):
    case = _load(HERE / "cause" / "certain_missing_secret_mount.yaml")
    (pod,), (event,) = case["pods"], case["events"]
    if reason == "CreateContainerConfigError":
        pod["status"]["containerStatuses"][0]["state"]["waiting"] = {"reason": reason, "message": message}
        events = []
    else:
        events = [event | {"reason": reason, "message": message}]
    seen = case["objects"], [pod], events, [], case["now"]
    assert (cause(*seen) is not None, main_cause(*seen).message) == (is_certain, message)


REFUSED = 'pods "db-0" is forbidden: exceeded quota: '
AWAY = (
    'failed calling webhook "check.example": failed to call webhook: dial tcp 10.0.0.9:443: connect: connection refused'
)


@pytest.mark.parametrize(
    ("message", "whose", "code", "named"),
    [
        (
            f"{REFUSED}none, requested: pods=1, used: pods=0, limited: pods=0",
            "cluster",
            "quota.nothing_allowed",
            "none",
        ),
        (
            f"{REFUSED}team, requested: limits.cpu=1,pods=1, used: limits.cpu=0,pods=2, limited: limits.cpu=0,pods=9",
            "cluster",
            "quota.nothing_allowed",
            "team",
        ),
        (
            f"{REFUSED}team, requested: pods=1, used: pods=9, limited: pods=9",
            "yours",
            "quota.exceeded",
            "team",
        ),
        (f"Internal error occurred: {AWAY}", "cluster", "policy.webhook_away", ""),
    ],
)
def test_refused_pod_creation_is_attributed_to_the_responsible_party(
    message: str, whose: str, code: str, named: str
) -> None:
    found = refused_pods(message, "StatefulSet", "db")
    assert (found.whose, found.code) == (whose, code) and named in found.title
    assert not (whose == "cluster" and any(way["action"] == "change" for way in found.next))
    assert {way["title"] for way in found.next if way["action"] == "retry"} <= {"Retry"}


@pytest.mark.parametrize(
    ("last_words", "whose"),
    [("psycopg2.OperationalError: connection refused", "yours"), ("panic: index out of range", "package")],
)
def test_a_crash_from_an_unreachable_dependency_is_not_attributed_to_the_package(last_words: str, whose: str) -> None:
    ended = {"terminated": {"exitCode": 1, "reason": "Error", "message": last_words}}
    status = {
        "name": "web",
        "restartCount": 4,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": ended,
    }
    pod = {"kind": "Pod", "metadata": {"name": "web"}, "status": {"phase": "Running", "containerStatuses": [status]}}
    found = cause([pod], [])
    assert found is not None and (found.code, found.whose) == ("container.exited", whose)


@pytest.mark.parametrize("path", CASES, ids=_name)
def test_a_case_is_dated_with_a_time_zone(path: Path) -> None:
    assert isinstance(_load(path)["now"], datetime)
    assert _load(path)["now"].tzinfo is not None


@pytest.mark.parametrize("junk", [{}, {"kind": "Pod"}, {"kind": "Pod", "status": []}, {"kind": "Job", "status": None}])
def test_rules_tolerate_malformed_objects(junk: dict[str, Any]) -> None:
    for kind, version in (
        ("Pod", "v1"), ("Deployment", "apps/v1"), ("StatefulSet", "apps/v1"), ("DaemonSet", "apps/v1"),
        ("Job", "batch/v1"), ("CronJob", "batch/v1"), ("PersistentVolumeClaim", "v1"), ("Service", "v1"),
        ("Ingress", "networking.k8s.io/v1"), ("HorizontalPodAutoscaler", "autoscaling/v2"), ("Odd", "x/v1"),
    ):  # fmt: skip
        obj = {**junk, "kind": kind, "apiVersion": version}
        assert assess(obj).verdict in ORDER
        assert service_health([obj], [obj]).verdict in ORDER
