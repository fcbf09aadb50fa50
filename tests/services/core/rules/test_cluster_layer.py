"""Which values a cluster's facts reach, and what they say against an install."""

import json

import pytest

from catalog.rules.values import find, on_defaults
from services.builds.rules import network
from services.core.rules.checks import cluster_fit
from services.core.rules.values import cluster_layer
from tests.charts.chart import default_values
from tests.support.bundled import CHARTS, definition_of

pytestmark = pytest.mark.ci

BUNDLED = sorted(path.parent.name for path in CHARTS.glob("*/form.yaml"))
MIRROR = {"image_mirror": "mirror.test"}
INDEXES = {"pypi_mirror": "http://pypi.test:81/simple", "maven_mirror": "https://maven.test"}


def merged(chart, facts, own):
    schema, defaults = json.loads((CHARTS / chart / "values.schema.json").read_text()), default_values(chart)
    return on_defaults(defaults, [cluster_layer.values(facts, defaults, schema, own), own])


@pytest.mark.parametrize("chart", BUNDLED)
def test_every_fact_reaches_every_bundled_chart_and_each_index_is_declared(chart):
    values = merged(chart, {**MIRROR, **INDEXES, "dns_domain": "k8s.test", "openshift": True, "selinux": True}, {})
    assert [values["global"][key] for key in ("imageRegistry", "openshift", "seLinux")] == ["mirror.test", True, True]
    assert [word for word in ("cluster.local", "pypi.org", "maven.org") if word in str(values)] == []
    declared = {entry["path"] for entry in definition_of(chart)["requires"].get("downloads", ())}
    assert {path for path, value in cluster_layer.scalars(values) if value in INDEXES.values()} == declared


def test_a_registry_of_the_user_stays_and_the_other_images_are_mirrored():
    own = {"image": {"registry": "ghcr.io", "repository": "acme/shop"}}
    values = merged("webapp", MIRROR, own)
    paths = ("global.imageRegistry", "image.registry", "activator.image.registry")
    assert [find(values, path) for path in paths] == ["", "ghcr.io", "mirror.test"]
    assert cluster_layer.image_mirror(MIRROR, values, own) == "mirror.test"


@pytest.mark.parametrize("registry", ["", "own.test"])
def test_the_users_registry_for_all_images_wins_also_when_it_is_empty(registry):
    own = {"global": {"imageRegistry": registry}}
    values = merged("valkey", MIRROR, own)
    assert "mirror.test" not in str(values) and cluster_layer.image_mirror(MIRROR, values, own) == registry


def test_a_chart_of_others_gets_only_the_values_that_it_has():
    defaults = {
        "image": {"registry": "docker.io", "repository": "a/b"},
        "dns": {"clusterDomain": "cluster.local", "zone": "cluster.local"},
        "global": {"security": {"allowInsecureImages": False}},
    }
    facts = {**MIRROR, **INDEXES, "dns_domain": "k8s.test", "openshift": True, "selinux": True}
    assert cluster_layer.values(facts, defaults, {}, {}) == {
        "image": {"registry": "mirror.test"},
        "dns": {"clusterDomain": "k8s.test"},
        "global": {"security": {"allowInsecureImages": True}},
    }


def test_builds_get_the_mirrors_below_their_own_variables():
    assert network.mirror_variables(INDEXES, {"MAVEN_MIRROR_URL"}) == {
        "PIP_INDEX_URL": INDEXES["pypi_mirror"], "PIP_TRUSTED_HOST": "pypi.test:81",
    }  # fmt: skip
    assert network.mirror_variables(INDEXES, {"PIP_INDEX_URL"}) == {"MAVEN_MIRROR_URL": INDEXES["maven_mirror"]}


@pytest.mark.parametrize(
    ("chart", "own", "facts", "codes"),
    [
        ("cassandra", {}, {}, []),
        ("cassandra", {}, {"ipv6": True}, ["unsupported_cluster"]),
        *((spark, {}, {"ipv6": True}, ["unsupported_cluster"]) for spark in ("spark", "spark-job", "spark-stream")),
        ("valkey", {}, {"ipv6": True}, ["ipv6"]),
        ("valkey", {"replicas": 3}, {"ipv6": True}, ["unsupported_cluster"]),
        ("registry", {}, {"openshift": True}, ["unsupported_cluster"]),
        ("registry", {"ingress": {"enabled": True}}, {"openshift": True}, []),
        ("valkey", {}, {"dns_domain": "k8s.test"}, []),
        ("valkey", {"clusterDomain": "old.test"}, {"dns_domain": "k8s.test"}, ["dns_domain"]),
    ],
)
def test_what_cannot_work_on_a_cluster_is_found(chart, own, facts, codes):
    found = cluster_fit.findings(definition_of(chart), merged(chart, facts, own), [], facts)
    assert [finding.code.removeprefix("preflight.") for finding in found] == codes


@pytest.mark.parametrize(
    ("image", "options", "codes"),
    [("mirror.test/db:1", {"level": "s0:c1,c2"}, []), ("db:1", {}, ["preflight.not_mirrored", "preflight.selinux"])],
)
def test_objects_that_did_not_take_the_facts_are_named(image, options, codes):
    pod = {"containers": [{"image": image}], "securityContext": {"seLinuxOptions": options}}
    spec = {"template": {"spec": pod}, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}
    server = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}
    assert [finding.code for finding in cluster_fit.findings({}, {}, [server], {**MIRROR, "selinux": True})] == codes
