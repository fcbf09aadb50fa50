"""The copy and the move of an environment with a stream, which writes to tables and to checkpoints."""

import pytest

from catalog.publishing.actions import bundled_provider, publish_archive
from services.core.models import Service
from services.moves import selectors as moves
from tests.services.projects.conftest import packed
from tests.support import factories

pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]


def test_a_copy_shares_neither_tables_nor_checkpoints(shop, practice):
    for package in ("object-store", "spark-stream"):
        publish_archive(bundled_provider(), packed(package), listing="public")
    shop.install("object-store", "lake", "shop", {})
    bindings = {"objectStore": "lake-binding", "database": "db-binding.db"}
    shop.install("spark-stream", "clicks", "shop", {"bindings": bindings, "checkpoints": {"folder": "chosen"}})
    assert shop.work() == []
    copy = f"{shop.production}copy/"
    for share in (["lake"], ["db"], ["lake", "db"]):
        refusal = shop.call("post", copy, {"name": "staging", "share": share}, 409)
        assert "would write to the original's tables" in str(refusal["fields"]["share"])
    shop.call("post", copy, {"name": "staging", "share": ["db", "clicks"], "dry_run": True}, 200)

    plan = shop.call("post", copy, {"name": "staging"}, 202)
    assert "It is paused" in str([service["notes"] for service in plan["services"] if service["name"] == "clicks"])
    assert shop.work() == []
    spec = practice.get("/apis/apps/v1/namespaces/shop-staging/statefulsets/clicks")["spec"]
    pod = spec["template"]["spec"]
    assert spec["replicas"] == 0
    assert {"name": "CHECKPOINTS", "value": "checkpoints/shop-staging/clicks"} in pod["containers"][0]["env"]
    secrets = {volume["secret"]["secretName"] for volume in pod["volumes"] if "secret" in volume}
    assert secrets == {"lake-binding-app-clicks", "db-binding-app-clicks"}


def test_a_move_keeps_the_offsets_and_checkpoints_of_a_stream(shop, monkeypatch):
    monkeypatch.setattr(moves.standbys, "why_no_standby", lambda service: "")
    for package, name in (("object-store", "lake"), ("kafka", "events"), ("spark-stream", "")):
        publish_archive(bundled_provider(), packed(package), listing="public")
        if name:
            shop.install(package, name, "shop", {})
    Service.objects.update(objects_seen={"claims": [{"name": "data"}]})
    west = factories.cluster(shop.organization, name="west", is_practice=True)

    def methods():
        return {moved.service.name: moved.method for moved in moves.plan(events, west).services}

    events, lake = shop.service("shop", "events"), shop.service("shop", "lake")
    assert methods() == {"events": "standby"}
    shop.install(
        "spark-stream", "clicks", "shop", {"bindings": {"objectStore": "lake-binding", "kafka": "events-binding"}}
    )
    assert methods()["events"] == "volumes"
    Service.objects.filter(name="db").update(cluster=west, name="lake", namespace="shop", package=lake.package)
    assert "lake" in methods()
