"""A publisher corrects card, form and Connect page of a chart without changing it."""

from __future__ import annotations

from pathlib import Path

import pytest

from anywhere.accounts.models import AuditEntry
from catalog.models import Package
from catalog.publishing.actions import publish_archive
from tests.catalog.archives import CHART, chart
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
WEB = "/api/v1/catalog/packages/web/"
SERVICE = """\
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}-web"}
spec: {ports: [{name: metrics, port: 9102}, {name: http, port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: "{{ .Release.Name }}-web"}
stringData: {admin-password: x, token: y}
"""
FILES = {
    "values.schema.json": '{"properties": {"replicaCount": {"type": "integer"}}}',
    "templates/service.yaml": SERVICE,
}
SVG = '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 1 1"><path d="M0 0h1v1z"/></svg>'


@pytest.fixture
def owner():
    return factories.user("owner@example.com")


@pytest.fixture
def provider(owner):
    return factories.provider(factories.organization("acme", owner=owner), "team")


@pytest.fixture
def web(provider):
    return publish_archive(provider, chart(FILES))


@pytest.fixture
def publisher(owner):
    return factories.client(owner)


def correct(client, version="1.0.0", **corrections):
    return client.put(f"{WEB}versions/{version}/corrections/", corrections, format="json")


def next_version(provider, files=FILES, number="1.1.0", **more):
    return publish_archive(provider, chart(files, metadata=CHART.replace("1.0.0", number)), **more)


def form_of(client, version="1.0.0"):
    return client.get(f"{WEB}versions/{version}/form/").json()


def test_a_publisher_sees_the_rendered_address_and_login_before_anybody_installs_it(web, publisher):
    seen = publisher.get(f"{WEB}versions/1.0.0/corrections/").json()
    assert seen["connect"]["address"] == {"service": "{release}-web", "port": 80, "protocol": "http", "by": "rules"}
    password = {
        "name": "password",
        "value": "",
        "secret": "{release}-web",
        "config_map": "",
        "key": "admin-password",
        "entry": "",
    }
    assert (password in seen["connect"]["login"]["entries"], seen["connect"]["login"]["by"]) == (True, "rules")
    assert seen["connect"]["secrets"] == [{"name": "{release}-web", "keys": ["admin-password", "token"]}]
    assert (seen["title"], seen["corrections"], seen["unfit"]) == ("Web", {}, [])


def test_a_login_that_no_template_creates_is_found_in_the_notes(provider, settings):
    notes = "Password: kubectl get secret {{ .Release.Name }}-first -o jsonpath='{.data.password}' | base64 -d\n"
    version = publish_archive(provider, chart({"templates/NOTES.txt": notes}))
    assert version.reach["access"]["login"]["password"] == {"secret": "{release}-first", "key": "password"}
    files = [path.stem for path in Path(settings.CHART_CACHE).glob("*.tgz")]
    assert files == [version.digest]  # without the copy used to render the notes


def test_a_corrected_card_is_what_the_catalogue_shows(web, publisher):
    card = {"title": "Shop window", "summary": "Shows goods.", "category": "web", "keywords": ["shop"], "icon": SVG}
    before = publisher.get(WEB).json()["icon_url"]
    assert correct(publisher, **card).status_code == 200
    shown = publisher.get(WEB).json()
    assert {key: shown[key] for key in ("title", "summary", "keywords")} == {
        k: card[k] for k in ("title", "summary", "keywords")
    }
    assert (publisher.get(shown["icon_url"]).content.decode(), shown["icon_url"] != before) == (SVG, True)
    found = publisher.get("/api/v1/catalog/packages/?q=window").json()["results"]
    assert [row["title"] for row in found] == ["Shop window"]
    assert AuditEntry.objects.get(action="package.correct").detail["changed"] == sorted(card)


def test_a_corrected_form_asks_for_what_the_publisher_chose(web, publisher):
    fields = [
        {"path": "image.tag", "label": "Edition", "help": "Which nginx."},
        {"path": "auth.password", "label": "Administrator's password"},
        {"path": "replicaCount", "ask": False},
    ]
    assert correct(publisher, fields=fields).status_code == 200
    parts = form_of(publisher)["schema"]["properties"]
    tag, password = parts["image"]["properties"]["tag"], parts["auth"]["properties"]["password"]
    assert (tag["title"], tag["description"], tag["x-form"]["order"]) == ("Edition", "Which nginx.", 1)
    assert (password["title"], password["x-form"]["order"], password["writeOnly"]) == (
        "Administrator's password",
        2,
        True,
    )
    assert "x-form" not in parts["replicaCount"]


def test_a_corrected_default_is_that_of_new_services_only(web, publisher, owner):
    acme = web.package.provider.organization
    running = factories.service(acme, package=web.package)
    assert correct(publisher, defaults={"replicaCount": 3}).status_code == 200
    assert form_of(publisher)["values"]["replicaCount"] == 3
    assert form_of(publisher)["chart_values"]["replicaCount"] == 2
    body = {"package": "web", "cluster": str(factories.cluster(acme).pk)}
    for name, given in (("first", {}), ("second", {"replicaCount": 5})):
        answer = publisher.post(
            "/api/v1/organizations/acme/services/", {**body, "name": name, "values": given}, format="json"
        )
        assert answer.status_code == 202, answer.json()
    kept = {service.name: service.values for service in acme.services.all()}
    assert kept == {running.name: {}, "first": {"replicaCount": 3}, "second": {"replicaCount": 5}}


@pytest.mark.parametrize(
    ("corrections", "place", "why"),
    [
        ({"fields": [{"path": "no.such"}]}, "fields.no.such", "no.such"),
        ({"defaults": {"auth": {"password": "known"}}}, "defaults.auth.password", "everybody"),
        ({"defaults": {"replicaCount": "many"}}, "defaults.replicaCount", "whole number"),
        ({"address": {"service": "{release}-db", "port": 80}}, "address", "{release}-db"),
        ({"address": {"service": "{release}-web", "port": 81}}, "address", "81"),
        ({"login": {"password": {"secret": "{release}-web", "key": "pw"}}}, "login", "pw"),
        ({"icon": "<svg onload=alert(1)>"}, "icon", "SVG"),
    ],
)
def test_a_correction_that_does_not_fit_the_chart_is_refused_with_a_field_error(
    web, publisher, corrections, place, why
):
    answer = correct(publisher, **corrections)
    assert (answer.status_code, answer.json()["code"]) == (400, "package.corrections_unfit")
    assert why in answer.json()["fields"][place][0]
    assert publisher.get(f"{WEB}versions/1.0.0/corrections/").json()["corrections"] == {}


def test_a_login_without_a_password_is_refused(web, publisher):
    answer = correct(publisher, login={"username": {"value": "admin"}})
    assert (answer.status_code, list(answer.json()["fields"])) == (400, ["login.password"])


def test_corrections_carry_over_to_later_versions_and_mismatches_are_reported(web, provider, publisher):
    correct(publisher, title="Shop", fields=[{"path": "image.tag", "label": "Edition"}], defaults={"replicaCount": 3})
    later = next_version(provider, {**FILES, "values.yaml": "replicaCount: 2\n"})
    assert (later.definition["title"], later.definition["defaults"]) == ("Shop", {"replicaCount": 3})
    seen = publisher.get(f"{WEB}versions/1.1.0/corrections/").json()
    assert [(one["place"], "image.tag" in one["detail"]) for one in seen["unfit"]] == [("fields.image.tag", True)]
    assert (seen["since"], form_of(publisher, "1.1.0")["schema"]["properties"].keys()) == ("1.0.0", {"replicaCount"})


def test_corrections_of_a_draft_leave_the_versions_before_alone(web, provider, publisher):
    next_version(provider, is_held=True)
    assert correct(publisher, "1.1.0", title="Shop").status_code == 200
    assert publisher.get(WEB).json()["title"] == "Web"
    publisher.patch(f"{WEB}versions/1.1.0/", {"state": "listed"}, format="json")
    assert publisher.get(WEB).json()["title"] == "Shop"
    assert Package.objects.get(name="web").title == "Shop"


def test_removing_all_corrections_restores_the_published_chart(web, publisher):
    before = publisher.get(WEB).json(), form_of(publisher)
    correct(publisher, title="Shop", fields=[{"path": "image.tag"}], address={"service": "{release}-web", "port": 9102})
    assert (publisher.get(WEB).json(), form_of(publisher)) != before
    assert correct(publisher).json()["corrections"] == {}
    assert (publisher.get(WEB).json(), form_of(publisher)) == before


def test_a_preview_keeps_nothing(web, publisher):
    body = {"title": "Shop", "defaults": {"replicaCount": "many"}}
    seen = publisher.post(f"{WEB}versions/1.0.0/corrections/", body, format="json").json()
    assert (seen["title"], [one["place"] for one in seen["unfit"]]) == ("Shop", ["defaults.replicaCount"])
    assert publisher.get(WEB).json()["title"] == "Web"
