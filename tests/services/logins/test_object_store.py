"""The changes that the bundled object store refuses, because its list of users has their keys and the main user."""

from dataclasses import replace

import pytest

from catalog.charts.bundled import pack_folder
from catalog.publishing.actions import bundled_provider, publish_archive
from services.backups.models import Storage
from services.core.actions.service_choices import patched_choice
from services.logins import guards, selectors
from tests.support import factories
from tests.support.bundled import CHARTS

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
APP, BACKUPS = {"name": "app", "buckets": ["data"]}, {"name": "backups", "buckets": ["data"]}
KEY = "TheKeyOfTheBackupStorage"


def test_a_change_neither_breaks_backups_nor_pretends_to_replace_a_key():
    publish_archive(bundled_provider(), pack_folder(CHARTS / "object-store"), listing="public")
    store = factories.service(
        factories.organization(),
        package=bundled_provider().packages.get(name="object-store"),
        plan="small",
        values={"users": [APP, BACKUPS]},
        binding={"keys": ["secret-access-key"]},
    )
    store.secrets, store.rendered_secrets = {"auth.loginPasswords": f'{{"backups.a": "{KEY}"}}'}, [KEY]
    storage = Storage(organization=store.organization, bucket="data")
    storage.keys = {"secret_access_key": KEY}
    storage.save()

    def refusal(users, **changes):
        choice = replace(patched_choice(store, {"users": users}), **changes)
        return " ".join(refused.detail for refused in guards.refusals(store, choice))

    given = {"secretAccessKey": "AnotherKeyOfSixteen"}
    assert selectors.storage_users(store) == {"backups"}
    assert refusal([BACKUPS, APP | given]) == ""
    assert "may use the key of backups" in refusal([APP])
    assert "manages the secret of backups" in refusal([APP, BACKUPS | given])
    earlier = store.package.versions.get()
    del earlier.definition["users"]
    assert "those of deleted ones back" in refusal([APP, BACKUPS], version=earlier)
    store.values["logins"] = {"app-web": {"app": "shop/web"}}
    assert "permissions of the first user, app" in refusal([BACKUPS, APP])
