"""Releases that the real Helm installed on a practice cluster are adopted unchanged, or refused."""

from __future__ import annotations

import os
import subprocess

import pytest

from anywhere.clusters.models import Cluster
from anywhere.helm import storage
from catalog.publishing.actions import publish_archive
from services.adoption import errors
from services.adoption.live import found_releases
from services.core.models import Service
from services.core.operations.release import desired_release
from services.sets.live import describe
from tests.catalog.archives import CHART, chart
from tests.services.adoption.releases import PLAIN, SECRET, SETTINGS, adopt, change_note
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]
STORE = {"charts/store/Chart.yaml": CHART.replace("web", "store"), "charts/store/templates/secret.yaml": SECRET}
NAMESPACE = "/api/v1/namespaces/shop"


@pytest.fixture
def by_hand(service, practice, helm, tmp_path):
    def install(files, *options, name="shop", **environment):
        (archive := tmp_path / "by-hand.tgz").write_bytes(chart(PLAIN | files))
        place = ("--kubeconfig", practice.kubeconfig, "--namespace", "shop", "--create-namespace")
        argv = [helm, "install", name, archive, *place, *options]
        subprocess.run(argv, check=True, timeout=60, env=os.environ | environment, capture_output=True)

    return install


def warnings(operation):
    return list(operation.events.filter(level="warning").values_list("message", flat=True))


def test_an_undeclared_subchart_needs_the_whole_chart_and_then_keeps_its_secret(service, practice, by_hand):
    by_hand(STORE)
    team = factories.provider(service.organization, "team")
    publish_archive(team, chart(PLAIN))  # the same templates, without the subchart
    refused = adopt(service)
    assert refused.error["code"] == "release.chart_incomplete" and "store" in refused.error["detail"]
    publish_archive(factories.provider(service.organization, "whole"), chart(PLAIN | STORE))
    assert adopt(service).state == change_note().state == "succeeded"
    assert practice.call("GET", f"{NAMESPACE}/secrets/login").code == 200


def test_a_service_that_was_adopted_without_its_subchart_is_not_changed(service, practice, by_hand):
    by_hand(STORE)
    publish_archive(factories.provider(service.organization, "whole"), chart(PLAIN | STORE))
    adopted = Service.objects.get(pk=adopt(service).result["service"])
    partial = publish_archive(factories.provider(service.organization, "team"), chart(PLAIN))
    Service.objects.filter(pk=adopted.pk).update(version=partial)
    adopted.revisions.update(version=partial)
    assert "Secret login" in str(change_note().error)
    assert practice.call("GET", f"{NAMESPACE}/secrets/login").code == 200


def test_a_release_with_an_object_that_an_upgrade_does_not_render_is_refused(service, by_hand):
    by_hand({"templates/secret.yaml": f"{{{{ if .Release.IsInstall }}}}\n{SECRET}{{{{ end }}}}"})
    assert adopt(service).error["detail"] == errors.objects_would_be_deleted(["Secret login"]).detail
    assert not Service.objects.filter(name="shop").exists()


def test_values_of_the_clusters_layer_become_facts_and_other_facts_are_not_taken(service, by_hand):
    defaults = "{clusterDomain: cluster.local, global: {imageRegistry: ''}, index: 'https://pypi.org/simple'}"
    by_hand({"values.yaml": defaults}, "--set", "clusterDomain=k8s.test,global.imageRegistry=mirror.test,note=own")
    facts = {"dns_domain": "k8s.test", "image_mirror": "mirror.test"}
    Cluster.objects.update(**facts, pypi_mirror="https://pypi.test/simple")
    adopted = Service.objects.get(pk=adopt(service).result["service"])
    assert (adopted.values, adopted.cluster_facts) == ({"note": "own"}, facts)
    given = {"clusterDomain": "k8s.test", "global": {"imageRegistry": "mirror.test"}, "note": "own"}
    assert desired_release.of_service(adopted).values == given


def test_large_integers_keep_the_form_in_which_they_were_rendered(service, practice, by_hand, tmp_path):
    data = "  both: '{{ .Values.a }} {{ .Values.b }}'\n  file: '{{ .Values.c }}'\n  json: '{{ toJson .Values.d }}'\n"
    (file := tmp_path / "values.yaml").write_text("c: 3000000")
    given = "a=10485760,b=2000000,d=4000000,password=not-to-be-seen"
    by_hand({"templates/settings.yaml": SETTINGS + data, "templates/secret.yaml": SECRET}, "--set", given, "-f", file)
    assert warnings(adopt(service)) == []
    assert change_note().state == "succeeded"
    expected = {"note": "x", "both": "10485760 2000000", "file": "3e+06", "json": "4000000"}
    assert practice.get(f"{NAMESPACE}/configmaps/settings")["data"] == expected


def test_an_export_ignores_no_field_that_differs_for_another_reason_than_a_secret(service, by_hand):
    data = "  limit: '{{ .Values.limit }}'\n  sum: '{{ sha256sum .Values.password }}'\n"
    schema = '{"properties": {"limit": {"type": "integer"}}}'
    files = {"templates/settings.yaml": SETTINGS + data, "templates/secret.yaml": SECRET, "values.schema.json": schema}
    by_hand(files, "--set", "limit=10485760,password=not-to-be-seen")
    assert "ConfigMap settings" in warnings(adopt(service))[0]
    ignored = {one.name: one.pointers for one in describe(Service.objects.get(name="shop")).ignored}
    assert ignored == {"login": ("/data/password",), "settings": ("/data/sum",)}


def test_list_and_adoption_say_that_flux_manages_a_release(service, by_hand):
    labelled = SETTINGS.replace("settings}", "settings, labels: {helm.toolkit.fluxcd.io/name: shop}}")
    by_hand({"templates/settings.yaml": labelled})
    assert [one["note"] for one in found_releases(service.cluster)] == [errors.managed_by("Flux")]
    assert warnings(adopt(service)) == [errors.managed_by("Flux")]


@pytest.mark.parametrize(
    ("name", "driver", "refusal"),
    [("shop", "configmap", errors.stored_in_config_maps()), ("shop.eu", "secret", errors.name_with_dots())],
)
def test_a_release_that_the_portal_cannot_manage_is_listed_with_the_reason(service, by_hand, name, driver, refusal):
    by_hand({}, name=name, HELM_DRIVER=driver)
    assert [(one["chart"], one["note"]) for one in found_releases(service.cluster)] == [("web", refusal.detail)]
    assert adopt(service, name).error["detail"] == refusal.detail


def test_a_release_whose_record_is_in_another_namespace_is_refused(service, practice, by_hand):
    by_hand({})
    path = f"{NAMESPACE}/secrets/{storage.secret_name('shop', 1)}"
    secret = practice.get(path)
    secret["data"]["release"] = storage.encode(storage.decode(secret) | {"namespace": "default"})
    assert practice.call("PUT", path, secret).code == 200
    assert adopt(service).error["detail"] == errors.stored_elsewhere("default").detail
