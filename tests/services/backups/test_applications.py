"""The backups before an update of an application, and its restore, on a practice cluster."""

from __future__ import annotations

import pytest

from anywhere.operations.models import Operation
from catalog.charts.bundled import application_chart, with_version
from catalog.publishing.actions import bundled_provider, publish_archive
from catalog.rules.packing import pack
from services.backups import actions
from services.core.models import Service
from services.rollouts.selectors import backup_summary
from tests.services.projects.conftest import shop
from tests.support.bundled import CHARTS

__all__ = ["shop"]
pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]


def installed(shop, package):
    """Return an application that is bound to db, and has a later version. Both have backups."""
    name, files = application_chart(CHARTS / f"stacks/{package}.yaml")
    for version in ("1.0.0", "1.0.1"):
        publish_archive(bundled_provider(), pack(name, with_version(files, version)), listing="public")
    shop.install(name, "tool", "shop", {"bindings": {"database": "db-binding.db"}}, version="1.0.0")
    assert shop.work() == []
    shop.back_up()
    Service.objects.update(objects_seen={"claims": [{"name": "data"}]})
    for service in (shop.service("db", "db"), shop.service("shop", "tool")):
        actions.set_schedule(service, shop.owner, enabled=True)
    assert shop.work() == []
    return service


def updated(shop, tool, **more):
    answer = shop.call("patch", f"services/{tool.pk}/", {"version": "1.0.1", **more})
    shop.work()
    return Operation.objects.get(pk=answer["id"])


@pytest.mark.parametrize(("package", "backed_up"), [("gitea", ["db", "tool"]), ("pgadmin", ["tool"])])
def test_an_update_first_backs_up_the_database_that_it_migrates(shop, package, backed_up):
    update = updated(shop, installed(shop, package))
    backups = update.children.filter(kind="back_up", state="succeeded").order_by("created_at")
    assert (update.state, [one.subject_name for one in backups]) == ("succeeded", backed_up)


def test_a_database_that_cannot_be_backed_up_stops_the_update_and_one_without_backups_is_named(shop):
    tool = installed(shop, "gitea")
    Service.objects.filter(name="db").update(suspension="suspended")
    error = updated(shop, tool).error
    assert (error["code"], error["kept"]) == ("backup.not_taken", "tool was not upgraded.")

    shop.install("postgresql", "other", "shop", {})
    assert shop.work() == []
    actions.set_schedule(shop.service("shop", "other"), shop.owner, enabled=False)
    update = updated(shop, tool, values={"bindings": {"database": "other-binding"}})
    (step,) = (one for one in update.steps if one["name"] == "backup-database")
    assert (update.state, step["state"]) == ("succeeded", "skipped") and "database other has no" in step["detail"]
    assert "database other has no" in backup_summary(shop.service("shop", "tool"))


def test_a_copy_gets_the_database_of_its_original_only_while_that_is_suspended(shop):
    tool = installed(shop, "gitea")
    address, other = f"services/{tool.pk}/volume-backups/", {"values": {"bindings": {"database": "other-binding"}}}
    shop.call("post", address)
    assert shop.work() == []
    notes = [str(shop.call("post", f"{address}restore/plan/", body)["notes"]) for body in ({}, other)]
    assert ["bound to db" in one for one in notes] == [True, False]
    assert "bindings.database" in str(shop.call("post", f"{address}restore/", {"name": "copy"}, 422))
    assert not Service.objects.filter(name="copy").exists()
    shop.call("post", f"{address}restore/", {"name": "apart", **other}, 202)
    Service.objects.filter(pk=tool.pk).update(suspension="suspended")
    shop.call("post", f"{address}restore/", {"name": "copy"}, 202)
