"""The backups before an update of an application, on a practice cluster."""

from __future__ import annotations

import pytest

from anywhere.operations.models import Operation
from catalog.charts.bundled import application_chart, with_version
from catalog.publishing.actions import bundled_provider, publish_archive
from catalog.rules.packing import pack
from services.backups import actions
from services.core.models import Service
from tests.services.environments.conftest import shop
from tests.support.bundled import CHARTS

__all__ = ["shop"]
pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(("package", "backed_up"), [("gitea", ["tool", "db"]), ("pgadmin", ["tool"])])
def test_an_update_first_backs_up_the_database_that_it_migrates(shop, package, backed_up):
    name, files = application_chart(CHARTS / f"stacks/{package}.yaml")
    for version in ("1.0.0", "1.0.1"):
        publish_archive(bundled_provider(), pack(name, with_version(files, version)), listing="public")
    shop.install(name, "tool", "shop", {"bindings": {"database": "db-binding.db"}}, version="1.0.0")
    assert shop.work() == []
    shop.back_up()
    Service.objects.update(objects_seen={"claims": [{"name": "data"}]})
    tool = shop.service("shop", "tool")
    for service in (tool, shop.service("db", "db")):
        actions.set_schedule(service, shop.owner, enabled=True)
    assert shop.work() == []
    update = shop.call("patch", f"services/{tool.pk}/", {"version": "1.0.1"})
    assert shop.work() == []
    backups = Operation.objects.filter(parent=update["id"], kind="back_up", state="succeeded").order_by("created_at")
    assert [one.subject_name for one in backups] == backed_up
