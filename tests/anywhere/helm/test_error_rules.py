"""Tests of translating helm's error output into the portal's errors."""

from __future__ import annotations

import pytest

from anywhere.helm.error_rules import error_from_result
from anywhere.helm.process import ProcessResult
from anywhere.kubernetes.errors import GatewayError, Invalid, Unreachable

BROKEN_API = (
    'E1127 20:09:25.937531   27683 memcache.go:403] "Couldn\'t get resource list"'
    ' err="the server is currently unable to handle the request" groupVersion="metrics.k8s.io/v1beta1"\n'
)
REFUSED = "Error: server-side apply failed for object shop/web apps/v1, Kind=Deployment: quantities must match\n"
AWAY = 'Error: kubernetes cluster unreachable: Get "https://192.0.2.1/version": dial tcp: i/o timeout\n'


@pytest.mark.parametrize(("stderr", "kind"), [(REFUSED, Invalid), (AWAY, Unreachable)])
@pytest.mark.parametrize("before", ["", BROKEN_API])
def test_an_unavailable_aggregated_api_does_not_mask_the_real_error(
    before: str, stderr: str, kind: type[GatewayError]
) -> None:
    error = error_from_result(ProcessResult(1, b"", (before + stderr).encode()))
    assert type(error) is kind
    assert error.detail == stderr.removeprefix("Error: ").strip()


def test_an_unavailable_aggregated_api_is_reported_if_it_is_the_only_error() -> None:
    error = error_from_result(ProcessResult(1, b"", BROKEN_API.encode()))
    assert type(error) is Unreachable and "metrics.k8s.io/v1beta1" in error.detail


def test_running_out_of_memory_is_attributed_to_the_package() -> None:
    error = error_from_result(ProcessResult(1, b"", b"fatal error: runtime: out of memory"))
    assert (error.code, error.whose) == ("chart.too_heavy", "package")


# Helm 4's verbatim output for the responses of Kubernetes 1.36.
THERE = (
    'Error: unable to continue with install: ConfigMap "settings" in namespace "shop" exists and cannot be imported '
    "into the current release: invalid ownership metadata; label validation error: missing key "
    '"app.kubernetes.io/managed-by": must be set to "Helm"'
)
FIXED = (
    "Error: UPGRADE FAILED: server-side apply failed for object shop/web-init batch/v1, Kind=Job: "
    'Job.batch "web-init" is invalid: spec.template: Invalid value: {"metadata":{}}: field is immutable'
)
DENIED = (
    'Error: UPGRADE FAILED: could not get information about the resource: gadgets.example.com "one" is forbidden: User '
    '"system:serviceaccount:portal:acme" cannot get resource "gadgets" in API group "example.com"'
)
CHANGED = (
    "Error: UPGRADE FAILED: Operation cannot be fulfilled on deployments.apps: the object has been modified; "
    "please apply your changes to the latest version"
)
ENDING = (
    'Error: INSTALLATION FAILED: configmaps "c" is forbidden: unable to create new content in namespace shop '
    "because it is being terminated"
)
HOOK = "Error: INSTALLATION FAILED: failed post-install: resource Job/shop/web-migrate not ready. status: Failed"
HOOK_LATE = "Error: UPGRADE FAILED: pre-upgrade hooks failed: timed out waiting for the condition"
FASTER = 'Error: INSTALLATION FAILED: secrets "sh.helm.release.v1.web.v1" already exists'


@pytest.mark.parametrize(
    ("stderr", "code", "can_retry_help"),
    [
        (THERE, "release.owned_by_other", False),
        (FIXED, "cluster.immutable_field", False),
        (DENIED, "cluster.forbidden", False),
        (HOOK, "helm.hook_failed", False),
        (HOOK_LATE, "helm.hook_failed", False),
        ('Error: INSTALLATION FAILED: services "web" already exists', "cluster.already_exists", False),
        (CHANGED, "cluster.conflict", True),
        (ENDING, "cluster.namespace_terminating", True),
        (AWAY, "cluster.unreachable", True),
        (FASTER, "release.busy", False),
    ],
)
def test_an_error_says_whether_the_same_call_may_work_later(stderr: str, code: str, can_retry_help: bool) -> None:
    error = error_from_result(ProcessResult(1, b"", stderr.encode()))
    assert (error.code, error.retryable) == (code, can_retry_help)


def test_a_killed_helm_is_distinguished_from_one_over_its_limit() -> None:
    assert error_from_result(ProcessResult(-9, b"", b"")).code == "helm.killed"
    assert error_from_result(ProcessResult(-9, b"", b"", is_over_limit=True)).code == "helm.over_limit"
