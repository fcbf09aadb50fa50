"""Withdrawn versions and security updates alert the organizations that run an affected version."""

from __future__ import annotations

from datetime import timedelta

import pytest

from anywhere.alerts.models import Alert
from anywhere.alerts.operations.evaluate import evaluate
from catalog.publishing import releases
from services.core.models import Service
from services.rollouts.version_alerts import affected_versions
from tests.services.rollouts.world import World
from tests.support import factories

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
NOTICE = "Sessions could be guessed."


@pytest.fixture
def world():
    return World(7, automatic=False)


def describe(world, version, status=200, **body):
    address = f"/api/v1/catalog/packages/{world.package.name}/versions/{version}/"
    response = factories.client(world.publisher).patch(address, body, format="json")
    assert response.status_code == status, response.json()
    return response.json()


def open_alerts(world):
    for _ in range(3):
        world.now += timedelta(seconds=50)
        evaluate(world.now)
    return list(Alert.objects.filter(state="open", code__startswith="advisory."))


@pytest.mark.parametrize(
    ("version", "body"), [("1.0.0", {"state": "withdrawn", "reason": NOTICE}), ("2.0.0", {"security_notice": NOTICE})]
)
def test_an_organization_has_one_alert_until_it_has_changed_all_services(world, version, body):
    factories.service(factories.organization(), package=world.package, version=world.new)
    describe(world, version, **body)
    [alert] = open_alerts(world)
    assert alert.organization == world.home
    assert NOTICE in alert.detail and "2 more" in alert.detail and "2.0.0" in alert.next
    Service.objects.update(version=world.new)
    assert open_alerts(world) == []


def test_a_security_update_is_secret_while_on_hold_and_spares_versions_before_the_flaw(world):
    world.publish("2.0.1", state="checked")
    releases.order_versions(world.package)
    affected = factories.service(factories.organization(), package=world.package, version=world.new)
    assert "affected_since" in describe(world, "2.0.1", 400, security_notice=NOTICE, affected_since="2.0.1")["fields"]
    describe(world, "2.0.1", security_notice=NOTICE, affected_since="2.0.0")
    assert open_alerts(world) == []
    describe(world, "2.0.1", state="listed")
    assert [alert.organization for alert in open_alerts(world)] == [affected.organization]
    describe(world, "2.0.1", security_notice="")
    assert open_alerts(world) == []


def test_a_fix_that_is_withdrawn_while_on_hold_stays_secret(world):
    world.publish("2.0.1", state="checked")
    describe(world, "2.0.1", security_notice=NOTICE)
    describe(world, "2.0.1", state="withdrawn", reason="It does not start.")
    assert open_alerts(world) == []


def test_the_advice_never_names_a_withdrawn_version(world, django_assert_num_queries):
    world.publish("2.0.1")
    describe(world, "1.0.0", state="withdrawn", reason=NOTICE, successor="2.0.0")
    describe(world, "2.0.0", state="withdrawn", reason="It does not start.", security_notice=NOTICE)
    with django_assert_num_queries(3):
        assert ["2.0.1" in alert.next for alert in affected_versions((), world.now)] == [True, True]
