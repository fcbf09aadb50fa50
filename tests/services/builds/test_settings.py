"""A company's authorities, proxy and logins: what is accepted and shown, and who gets them."""

from __future__ import annotations

import json
from base64 import b64decode

import pytest

from services.builds import selectors
from services.builds.models import BuildSettings
from services.builds.operations import failures
from services.builds.rules import jobs, network, variables
from services.builds.rules.planning.plan import BuildPlan, Pick
from services.builds.rules.recipes import Recipe
from services.builds.rules.registries import ImageRegistry, auths_in, auths_of, auths_to_pull
from tests.support import factories
from tests.support.odd_server import make_certificates

SECRET = "a-password-of-the-company"
LOGIN = {"username": "reader", "password": SECRET}
ECR = "123456789012.dkr.ecr.eu-west-1.amazonaws.com"


@pytest.fixture
def put(db):
    organization = factories.organization(owner=(owner := factories.user()))
    return lambda **body: factories.client(owner).put(
        f"/api/v1/organizations/{organization.slug}/build-settings/", body
    )


def test_secrets_are_kept_and_not_shown(put, tmp_path):
    ca, with_key = make_certificates(tmp_path, "git")
    assert "private key" in put(ca=with_key.read_text()).text
    windows = "Bag Attributes: Müller\r\n" + ca.decode().replace("\n", "\r\n")
    put(ca=windows, proxy=f"http://me:{SECRET}@proxy.test:3128", logins={"index.docker.io": LOGIN, "a.test": LOGIN})
    saved = put(no_proxy=".company.test", logins={"a.test": None})
    assert SECRET not in saved.text
    assert [saved.json()[name] for name in ("ca", "proxy", "has_proxy_login", "pull_logins")] == [
        ca.decode(), "http://proxy.test:3128", True, [{"host": "docker.io", "username": "reader"}]
    ]  # fmt: skip
    of_jobs = selectors.network_variables(BuildSettings.objects.get().organization_id, {})
    assert of_jobs["CA_CERTIFICATES"] == ca.decode() and SECRET in of_jobs["HTTPS_PROXY"]
    assert {".svc", ".company.test"} <= set(of_jobs["no_proxy"].split(","))
    put(ca="", proxy="")
    assert selectors.network_variables(BuildSettings.objects.get().organization_id, {}) == {}


def test_what_cannot_work_is_refused(put):
    for field, body in (
        ("ca", {"ca": "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"}),
        ("ca", {"ca": "company.pem"}),
        ("proxy", {"proxy": "proxy.test:3128"}),
        ("logins", {"logins": {"https://ghcr.io": LOGIN}}),
        ("logins", {"logins": {f"host{number}.test": LOGIN for number in range(21)}}),
        ("logins", {"logins": {ECR: LOGIN | {"username": "AWS"}}}),
        ("password", {"registry": f"{ECR}/apps", "username": "AWS", "password": SECRET}),
        ("password", {"registry": "europe-docker.pkg.dev/a/b", "username": "oauth2accesstoken", "password": SECRET}),
    ):
        refused = put(**body)
        assert refused.status_code in (400, 422) and field in refused.json()["fields"], body
        assert SECRET not in refused.text


def test_a_password_of_ecr_that_is_stored_already_can_be_renewed(put):
    put(registry=ECR, username="ci", password="old", allow_public=True)
    BuildSettings.objects.update(username="AWS")
    assert put(registry=ECR, username="AWS", password=SECRET).json()["allow_public"]
    assert not put(registry="docker.io/acme").json()["allow_public"]


@pytest.mark.parametrize(
    ("image", "user"),
    [("docker.io/acme/shop", "ci"), ("docker.io/library/python", ""), ("a.test/x", "reader"), ("b.test/acme/x", "")],
)
def test_an_image_gets_only_the_login_that_is_meant_for_it(image, user):
    registry = ImageRegistry("", "docker.io/acme", "docker.io/acme", "ci", SECRET)
    auths = auths_to_pull(image, registry, {"a.test": LOGIN})
    assert "".join(b64decode(entry["auth"]).decode().partition(":")[0] for entry in auths.values()) == user


@pytest.mark.parametrize("config", ["", "[]", '{"auths": 1}', '{"auths": {"a.test": null}}'])
def test_a_broken_pull_secret_has_no_logins(config):
    assert auths_in(config) == {}


def test_kaniko_gets_the_authorities_and_only_the_logins_for_pulling():
    logins, registry = auths_of({"a.test": LOGIN}), ImageRegistry("", "r.test", "r.test", "ci", "pushes")
    build = jobs.BuildJob(
        "b", "n", "o", "r", Recipe(url="https://g.test/a"), BuildPlan(Pick("dockerfile")), registry, ca="PEM",
        logins=logins,
        pull_secrets=auths_of({"b.test": LOGIN}), variables={"PIP_CERT": "/own"}, disk_gib=10,
    )  # fmt: skip
    pod = jobs.job(build)["spec"]["template"]["spec"]
    kaniko, volumes = pod["initContainers"][2], {volume["name"]: volume for volume in pod["volumes"]}
    mounts = {mount["mountPath"]: volumes[mount["name"]] for mount in kaniko["volumeMounts"]}
    env = {one["name"]: one.get("value") for one in kaniko["env"]}
    (mounted,) = (volume["secret"] for volume in mounts.values() if "secret" in volume)
    assert mounted is mounts[env["DOCKER_CONFIG"]]["secret"]
    assert json.loads(b64decode(jobs.secrets(build)[0]["data"][mounted["items"][0]["key"]])) == {"auths": logins}
    assert mounts[env["SSL_CERT_FILE"].rpartition("/")[0]] is volumes["trust"]
    assert "--build-arg=SSL_CERT_FILE" in kaniko["command"] and len(env) == len(kaniko["env"])
    assert kaniko["resources"]["requests"]["ephemeral-storage"] == "10Gi"


def test_a_proxy_among_the_variables_stays_in_force():
    merged = variables.with_proxy({"HTTPS_PROXY": "old"}, network.proxy_variables("new", ""))
    assert (merged["HTTPS_PROXY"], merged["http_proxy"]) == ("old", "new") and "https_proxy" not in merged


def test_failures_of_the_cluster_name_the_setting_that_helps():
    assert "pullFrom" in failures.not_pullable("127.0.0.1:30074", "connection refused").detail
    of_git = "fatal: unable to access 'https://git.test/': server verification failed: certificate signer not trusted."
    assert "--ca FILE" in failures.step_failed("pod", "source", "Error", [of_git]).detail
    eviction = "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi."
    assert "--disk-gib" in failures.interrupted(eviction).detail
