"""What was changed by hand is shown, reverted or kept, through the API."""

from __future__ import annotations

from base64 import b64encode

import pytest
from rest_framework.test import APIClient

from anywhere.accounts.actions import create_token
from anywhere.accounts.models import Membership, Role
from anywhere.operations import runner
from tests.services.healing.conftest import CONFIG, CONTAINER, PASSWORD, SECRET, STORE, WEB
from tests.support import factories

pytestmark = pytest.mark.ci


def ask(shop, token: str, action: str = "", status: int = 200, **body):
    client, path = APIClient(HTTP_AUTHORIZATION=f"Bearer {token}"), f"/api/v1/services/{shop.service.pk}/healing/"
    response = client.post(f"{path}{action}/", body, format="json") if action else client.get(path)
    assert response.status_code == status, response.json()
    return response.json()


def by_path(found) -> dict:
    return {one["path"].removeprefix(f"{CONTAINER}.") or one["kind"]: one for one in found["differences"]}


def revert(shop, token: str, *differences) -> None:
    operation = ask(shop, token, "revert", 202, differences=[one["id"] for one in differences])
    assert runner.run(operation["id"]) == "succeeded"


def test_each_kind_of_edit_is_shown_and_only_the_chosen_ones_are_reverted(shop, token):
    shop.edit(
        WEB, {"metadata": {"labels": {"team": "a"}}, "spec": {"template": {"metadata": {"annotations": {"a": "b"}}}}}
    )
    shop.edit(WEB, {"spec": {"replicas": 3}}, "kube-controller-manager")
    shop.edit(CONFIG, {"data": {"generated": "x"}}, "some-operator")
    assert ask(shop, token) == {"differences": [], "signs": [], "unchecked": []}
    before = shop.container()

    shop.edit_container("kubectl-set", image="web:2", env=[{"name": "DEBUG", "value": "1"}])
    index = [one["name"] for one in shop.container()["env"]].index("A")
    shop.edit(WEB, [{"op": "remove", "path": f"/spec/template/spec/containers/0/env/{index}"}])
    shop.edit(CONFIG, {"data": {"mode": "slow"}})
    shop.practice.call("DELETE", SECRET)
    found = by_path(ask(shop, token))
    assert {path: (one["what"], one["manager"], one["wanted"], one["live"]) for path, one in found.items()} == {
        "image": ("changed", "kubectl-set", before["image"], "web:2"),
        "env[name=DEBUG]": ("added", "kubectl-set", None, '{"name": "DEBUG", "value": "1"}'),
        "env[name=A]": ("removed", "", '{"name": "A", "value": "a"}', None),
        "data.mode": ("changed", "kubectl-edit", "fast", "slow"),
        "Secret": ("deleted", "", None, None),
    }
    assert found["image"]["at"]

    generation = shop.practice.get(WEB)["metadata"]["generation"]
    revert(shop, token, *(one for path, one in found.items() if path != "data.mode"))
    web = shop.practice.get(WEB)
    assert (shop.container(), web["spec"]["replicas"], web["metadata"]["generation"]) == (before, 3, generation + 1)
    assert [one["manager"] for one in web["metadata"]["managedFields"] if "f:image" in str(one)] == ["helm"]
    assert shop.practice.get(SECRET)["data"] == {"key": b64encode(PASSWORD.encode()).decode()}
    assert shop.drift() == ["data.mode of ConfigMap web was changed by kubectl-edit."]
    assert "no longer exists" in ask(shop, token, "revert", 409, differences=[found["image"]["id"]])["detail"]


def test_a_kept_value_is_drift_again_when_it_changes_and_an_ignored_field_never_is(shop, token):
    def set_and_read(value: str, state: str = "") -> str:
        shop.edit(CONFIG, {"data": {"mode": value}})
        [one] = ask(shop, token)["differences"]
        return (ask(shop, token, "accept", differences=[one["id"]], state=state)["differences"][0] if state else one)[
            "state"
        ]

    steps = [("a", "kept"), ("a",), ("b",), ("b", "ignored"), ("c",), ("c", "open")]
    assert [set_and_read(*step) for step in steps] == ["kept", "kept", "open", "ignored", "ignored", "open"]


def test_no_password_is_shown_and_a_store_is_not_scaled_down(shop, token):
    typed = "typed-by-hand-4711"
    shop.edit(SECRET, {"data": {"key": b64encode(typed.encode()).decode()}})
    shop.edit_container(env=[{"name": "DB_PASSWORD", "value": typed}, {"name": "HINT", "value": "plain"}])
    shop.edit(STORE, {"spec": {"replicas": 2}})
    found = ask(shop, token)
    assert len(found["differences"]) == 4 and "plain" in str(found)
    assert not [one for one in (typed, PASSWORD) if one in str(found) or b64encode(one.encode()).decode() in str(found)]
    viewer = factories.user()
    Membership.objects.create(user=viewer, organization=shop.service.organization, role=Role.VIEWER)
    seen = ask(shop, create_token(viewer, "test", None)[1])["differences"]
    assert [(one["live"], one["wanted"]) for one in seen] == [(None, None)] * 4

    refused = ask(shop, token, "revert", 409, differences=[by_path(found)["spec.replicas"]["id"]])
    assert "scale to this number in the portal" in refused["detail"]
