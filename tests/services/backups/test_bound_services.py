"""A restore to a place without the services that the original is bound to, on a practice cluster."""

from __future__ import annotations

import pytest
from django.utils import timezone

from anywhere.clusters.connection import access_of
from anywhere.clusters.gateways import open_cluster
from services.backups.models import VolumeBackup, VolumeRepository
from services.core.models import Service
from tests.services.projects.conftest import shop

__all__ = ["shop"]
pytestmark = [pytest.mark.release("environments"), pytest.mark.django_db(transaction=True)]
ELSEWHERE = {"name": "copy", "namespace": "trial"}


@pytest.fixture
def restore(shop):
    """Return the address that restores web, which is bound to a database in its own namespace."""
    shop.install("postgresql", "near", "shop", {})
    shop.change_web({"bindings": {"database": "near-binding"}})
    shop.back_up()
    web = shop.service("shop", "web")
    repository = VolumeRepository.objects.create(service=web, volume="data")
    VolumeBackup.objects.create(repository=repository, snapshot="first", taken_at=timezone.now(), bytes=1)
    return f"services/{web.pk}/volume-backups/restore/"


def test_it_is_refused_at_once_and_the_named_value_is_accepted(shop, restore):
    refusal = shop.call("post", restore, ELSEWHERE, 422)["detail"]
    assert "bindings.database" in refusal and "set it to near-binding.shop." in refusal
    assert shop.call("post", f"{restore}plan/", {"namespace": "trial"}, 422)["detail"] == refusal
    assert not Service.objects.filter(name="copy").exists()
    shop.call("post", restore, {**ELSEWHERE, "values": {"bindings": {"database": "near-binding.shop"}}}, 202)
    shop.call("post", restore, {"name": "beside"}, 202)


def test_a_service_of_that_name_is_enough_while_it_is_being_installed(shop, restore):
    shop.install("postgresql", "near", "trial", {})
    shop.call("post", restore, ELSEWHERE, 202)


def test_a_secret_that_was_made_by_hand_is_enough(shop, restore):
    with open_cluster(access_of(shop.cluster)) as gateways:
        gateways.kubernetes.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "trial"}})
        metadata = {"name": "near-binding", "namespace": "trial"}
        gateways.kubernetes.create({"apiVersion": "v1", "kind": "Secret", "metadata": metadata})
    shop.call("post", restore, ELSEWHERE, 202)


def test_an_application_is_not_advised_to_share_its_database(shop, restore):
    version = shop.service("shop", "web").version
    definition = {**version.definition, "drill": [{"database": "bindings.database"}]}
    type(version).objects.filter(pk=version.pk).update(definition=definition)
    refusal = shop.call("post", restore, ELSEWHERE, 422)["detail"]
    assert "Install or restore near there first" in refusal and "set it to" not in refusal
