"""The copy of an environment with a stream, which writes to tables and to checkpoints."""

import pytest

from catalog.publishing.actions import bundled_provider, publish_archive
from tests.services.projects.conftest import packed

pytestmark = [pytest.mark.ci, pytest.mark.django_db(transaction=True)]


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
    assert secrets == {"lake-binding", "db-binding-app-clicks"}
