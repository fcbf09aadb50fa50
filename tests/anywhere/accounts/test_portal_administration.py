"""Administrators manage people, organizations and the mail server; audit trails are exported."""

from __future__ import annotations

import json
from datetime import timedelta

import pytest
from aiosmtpd.smtp import AuthResult
from django.db import connection
from django.utils import timezone

from anywhere.accounts import audit_log
from anywhere.accounts.models import AuditEntry, MailSettings, Organization
from anywhere.web.connections import MailServer
from practice.certificates import server_context
from tests.support import factories, receivers

pytestmark = pytest.mark.django_db
ADMIN, ACME, MAIL = "/api/v1/admin/", "/api/v1/organizations/acme/", "/api/v1/admin/mail/"
SERVER = {"host": "127.0.0.1", "port": 1, "security": "off", "sender": "Portal <portal@example.com>"}


@pytest.fixture
def admin():
    return factories.client(factories.user(is_staff=True))


@pytest.fixture
def alice():
    return factories.user()


@pytest.fixture(autouse=True)
def acme(alice):
    return factories.organization("acme", owner=alice)


def exported(client, parent, **query):
    response = client.get(f"{parent}audit/export/", query, headers={"Accept": "application/x-ndjson"})
    return [json.loads(line) for line in response.getvalue().decode().splitlines()]


def test_enabling_a_disabled_person_revives_no_token_and_no_session(admin, alice):
    script, browser = factories.client(alice), factories.client()
    credentials = {"email": alice.email, "password": factories.PASSWORD}
    assert browser.post("/api/v1/auth/session/", credentials).status_code == 200
    for is_active, sign_in in ((False, 401), (True, 201)):
        assert admin.patch(f"{ADMIN}people/{alice.pk}/", {"is_active": is_active}).json()["is_active"] is is_active
        assert [client.get(ACME).status_code for client in (script, browser)] == [401, 401]
        assert factories.client().post("/api/v1/auth/tokens/", credentials).status_code == sign_in
    browser.post("/api/v1/auth/session/", credentials)
    assert browser.get(ACME).json()["role"] == "owner"


@pytest.mark.parametrize("field", ["is_active", "is_administrator"])
def test_administrators_cannot_lock_themselves_out(admin, field):
    own = f"{ADMIN}people/{admin.get('/api/v1/account/').json()['id']}/"
    assert admin.patch(own, {field: False}).json()["code"] == "account.own"


def test_only_a_confirmed_address_becomes_an_administrator(admin):
    person = f"{ADMIN}people/{factories.user(is_address_confirmed=False).pk}/"
    assert admin.patch(person, {"is_administrator": True}).json()["code"] == "account.address_unconfirmed"
    assert admin.patch(person, {"is_administrator": True, "is_address_confirmed": True}).json()["is_administrator"]


def test_an_owner_is_appointed_only_where_none_is_active(admin, alice):
    address, body = f"{ADMIN}organizations/acme/owner/", {"email": factories.user().email}
    assert admin.post(address, body).json()["code"] == "organization.has_owner"
    admin.patch(f"{ADMIN}people/{alice.pk}/", {"is_active": False})
    assert admin.post(address, body).json()["owners"] == [body["email"]]


def test_an_organization_is_deleted_once_only_its_history_is_left(admin, alice, acme):
    client = factories.client(alice)
    factories.service(acme, package=factories.package(owner=factories.provider(acme), listing="private"))
    factories.stack(acme)
    machine = factories.machine_client(acme, "deploy")
    assert "services, clusters" in client.delete(ACME).json()["detail"]
    acme.services.update(state="uninstalled")
    acme.clusters.update(state="removed")
    assert client.delete(ACME).status_code == 204
    connection.check_constraints()
    assert machine.get(ACME).status_code == 401
    assert not Organization.objects.filter(slug="acme").exists()
    assert [entry["action"] for entry in exported(admin, ADMIN)] == ["organization.delete"]


@pytest.mark.parametrize(("listing", "reason"), [("public", "listed"), ("private", "other organizations")])
def test_an_organization_stays_while_others_depend_on_its_packages(admin, acme, listing, reason):
    factories.service(
        factories.organization(), package=factories.package(owner=factories.provider(acme), listing=listing)
    )
    assert reason in admin.delete(f"{ADMIN}organizations/acme/").json()["detail"]
    assert exported(admin, ADMIN) == []


def test_deleting_an_organization_erases_no_recent_bill(alice, acme):
    service = factories.service(acme, state="uninstalled", cluster=factories.cluster(acme, state="removed"))
    factories.price(service.package)
    used = {"is_installed": True, "cpu": 1, "memory": 1, "storage": 1, "start": timezone.now() - timedelta(days=90)}
    acme.usage_spans.create(service=service, package=service.package, end=timezone.now(), **used)
    assert "priced" in factories.client(alice).delete(ACME).json()["detail"]
    acme.usage_spans.update(end=timezone.now() - timedelta(days=63))
    assert factories.client(alice).delete(ACME).status_code == 204


def test_a_stored_mail_server_sends_and_a_wrong_setting_is_named(admin):
    with receivers.mailbox() as box:
        for security, cause in (("starttls", "STARTTLS"), ("tls", "TLS handshake")):
            admin.put(MAIL, SERVER | {"port": box.port, "security": security})
            assert cause in admin.post(f"{MAIL}test/").json()["detail"]
        admin.put(MAIL, SERVER | {"port": box.port})
        assert admin.post(f"{MAIL}test/").status_code == 204
    assert [mail["From"] for mail in box.mails] == [SERVER["sender"]]
    admin.delete(MAIL)
    assert "No mail server" in admin.post(f"{MAIL}test/").json()["detail"]


@pytest.mark.parametrize(
    ("typed", "name", "address"),
    [
        ("Example Inc. <a@example.org>", "Example Inc.", "a@example.org"),
        ('"Müller, e.V." <a@example.org>', "Müller, e.V.", "a@example.org"),
        ("a@münchen.example", "", "a@xn--mnchen-3ya.example"),
    ],
)
def test_a_sender_works_as_people_type_it(admin, typed, name, address):
    with receivers.mailbox() as box:
        assert admin.put(MAIL, SERVER | {"port": box.port, "sender": typed}).status_code == 200
        assert admin.post(f"{MAIL}test/").status_code == 204
    (sender,) = box.mails[0]["From"].addresses
    assert (sender.display_name, sender.addr_spec) == (name, address)


@pytest.mark.filterwarnings("ignore:Session.login_data")
@pytest.mark.parametrize(("security", "option"), [("starttls", "tls_context"), ("tls", "ssl_context")])
def test_the_password_goes_only_to_a_server_with_a_trusted_certificate(admin, tmp_path, monkeypatch, security, option):
    passwords = []

    def check(server, session, envelope, mechanism, login):
        passwords.append(login.password)
        return AuthResult(success=login.password == b"right one", handled=False)

    tls = {option: server_context(tmp_path, ["127.0.0.1"])}
    with receivers.mailbox(authenticator=check, auth_require_tls=security == "starttls", **tls) as box:
        server = SERVER | {"port": box.port, "security": security, "username": "portal"}
        admin.put(MAIL, server | {"password": "wrong one"})
        assert "not trusted" in admin.post(f"{MAIL}test/").json()["detail"]
        assert passwords == []
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "ca.crt"))
        assert "535" in admin.post(f"{MAIL}test/").json()["detail"]
        admin.put(MAIL, server | {"password": "right one"})
        assert (admin.post(f"{MAIL}test/").status_code, len(box.mails)) == (204, 1)


def test_the_mail_password_is_never_shown_nor_kept_for_another_server(admin):
    server = SERVER | {"username": "portal"}
    assert "canary" not in admin.put(MAIL, server | {"password": "canary"}).text + str(exported(admin, ADMIN))
    assert admin.put(MAIL, server | {"sender": "other@example.com"}).status_code == 200
    assert list(admin.put(MAIL, server | {"port": 2}).json()["fields"]) == ["password"]
    assert MailSettings.objects.get().password == "canary"


@pytest.mark.parametrize(
    "wrong",
    [{"host": "smtp://a"}, {"host": "a:25"}, {"sender": "a"}, {"sender": "a@example.com\nBcc: b"}, {"password": "ü"}],
)
def test_an_invalid_mail_setting_is_refused_at_its_field(admin, wrong):
    assert list(admin.put(MAIL, SERVER | wrong).json()["fields"]) == list(wrong)


def test_the_mail_server_of_the_environment_is_read_only(admin, settings):
    settings.MAIL_SERVER = MailServer("127.0.0.1", 25)
    assert admin.get(MAIL).json()["is_from_environment"]
    assert admin.put(MAIL, SERVER).json()["code"] == admin.delete(MAIL).json()["code"] == "mail.from_environment"


def test_a_token_is_in_the_trails_of_the_portal_and_of_its_persons_organizations_only(admin, alice):
    client = factories.client(alice)
    token = client.post("/api/v1/account/tokens/", {"name": "line\n\u2028break"}).json()
    admin.post("/api/v1/account/tokens/", {"name": "other"})
    assert [entry["subject"]["name"] for entry in exported(client, ACME)] == [token["name"]]
    assert [entry["subject"]["name"] for entry in exported(admin, ADMIN)] == [token["name"], "other"]
    assert token["token"] not in str(exported(client, ACME))


def test_an_export_has_each_entry_once_although_batches_end_within_one_instant(alice, acme):
    client, count = factories.client(alice), audit_log.BATCH + 5
    rows = AuditEntry.objects.bulk_create(AuditEntry(organization=acme, action="mute.create") for _ in range(count))
    assert [entry["id"] for entry in exported(client, ACME)] == sorted(str(row.pk) for row in rows)
    assert exported(client, ACME, since=(timezone.now() + timedelta(seconds=1)).isoformat()) == []
    assert client.get(f"{ACME}audit/export/?since=yesterday").status_code == 400


def test_only_the_trail_of_the_portal_has_the_ip_address_of_a_sign_in():
    person, viewer = factories.user(is_staff=True), factories.user()
    trail = f"/api/v1/organizations/{factories.organization(owner=person, viewer=viewer).slug}/audit/"
    body = {"email": person.email, "password": factories.PASSWORD}
    factories.client().post("/api/v1/auth/session/", body)
    [shared] = factories.client(viewer).get(trail).json()["results"]
    [whole] = factories.client(person).get("/api/v1/admin/audit/?action=account.sign_in").json()["results"]
    assert (shared["detail"], whole["detail"]["address"]) == ({"method": "password"}, "127.0.0.1")
