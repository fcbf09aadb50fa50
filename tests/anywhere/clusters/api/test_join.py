"""Tests of joining a cluster: who can create a join, what its code authorizes, and when it ends."""

from __future__ import annotations

from base64 import b64decode
from datetime import timedelta
from typing import Any

import pytest
import yaml
from django.core.cache import cache
from django.test import Client
from django.utils import timezone

from anywhere.accounts.models import AuditEntry, Membership, Role
from anywhere.clusters import errors, joins
from anywhere.clusters.agents import expected_agent, without_agent
from anywhere.clusters.errors import cluster_being_connected
from anywhere.clusters.models import Cluster, Credential, Join
from anywhere.clusters.operations.agent import namespace_of
from anywhere.kubernetes.errors import Forbidden, Unauthorized, Unreachable
from anywhere.lib import redact
from tests.anywhere.clusters.conftest import SERVER
from tests.anywhere.clusters.kubeconfigs import TOKEN, certificate
from tests.support import factories
from tests.support.fakes import FAKES

pytestmark = [pytest.mark.ci, pytest.mark.django_db]
JOIN = "/api/v1/organizations/acme/clusters/join/"


@pytest.fixture(autouse=True)
def _no_guesses() -> None:
    cache.clear()


@pytest.fixture
def api(alice: Any, acme: Any) -> Any:
    return factories.client(alice)


def ask(api: Any, **body: Any) -> tuple[dict[str, Any], str]:
    """Return a new join and its code."""
    answer = api.post(JOIN, body or {"name": "prod"})
    assert answer.status_code == 201, answer.content
    found = answer.json()
    return found, found["command"].split("/join/")[1].split(" ")[0]


def facts(code: str, **more: Any) -> dict[str, Any]:
    """Return the facts that the join script reports for the fake cluster."""
    told = {
        "code": code,
        "identity": "uid-of-kube-system",
        "wide": True,
        "context": {"name": "admin@prod", "context": {"cluster": "prod", "user": "admin"}},
        "cluster": {"server": SERVER, "certificate-authority-data": "", "tls-server-name": ""},
        "root": None,
        "rights": None,
    }
    return told | more


def post(body: Any) -> Any:
    return Client().post("/join/", body, content_type="application/json")


def audited() -> list[str]:
    return list(AuditEntry.objects.order_by("created_at", "id").values_list("action", flat=True))


def test_a_cluster_registers_with_the_account_that_kubectl_created(api, fake, carry_out):
    join, code = ask(api)
    assert (join["state"], join["operation"]) == ("waiting", None)
    assert join["will_create"]["service_account"] in join["will_create"]["manifest"]
    told = post(facts(code))
    assert told.status_code == 200, told.content
    account = join["will_create"]["service_account"]
    assert told.content.decode().startswith(f"account {account}\nnamespace anywhere-system\n")

    metadata = {"name": account, "namespace": "anywhere-system"}
    fake.put({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata})  # as kubectl does
    done = post({"code": code, "token": TOKEN})
    assert done.status_code == 200, done.content
    seen = api.get(f"{JOIN}{join['id']}/").json()
    assert (seen["state"], seen["kubectl_context"]) == ("joined", "admin@prod")
    operation = carry_out({"id": seen["operation"]})
    assert operation.state == "succeeded", operation.error
    credential = Credential.objects.get()
    assert (credential.kind, credential.service_account) == ("service-account", account)
    assert credential.secret["token"] != TOKEN
    assert [verb for verb, _ in fake.calls if verb in ("apply", "create")] == []  # no second account
    assert audited()[-3:] == ["cluster.join_ask", "cluster.register", "cluster.join"]


def test_a_code_works_once(api, fake):
    _, code = ask(api)
    post(facts(code))
    assert post({"code": code, "token": TOKEN}).status_code == 200
    for body in (facts(code), {"code": code, "token": "another"}):
        assert post(body).status_code == 404
    script = Client().get(f"/join/{code}").content.decode()
    assert "exit 1" in script and "kubectl apply" not in script
    assert Cluster.objects.count() == 1


def test_a_token_whose_answer_was_lost_is_sent_again(api, fake):
    _, code = ask(api)
    post(facts(code))
    first, second = (post({"code": code, "token": TOKEN}) for _ in range(2))
    assert (second.status_code, second.content) == (200, first.content)
    assert Cluster.objects.count() == 1 and audited().count("cluster.join") == 1
    assert TOKEN not in str(Join.objects.values())
    refused = api.post(JOIN, {"name": "prod"}).json()
    assert (refused["code"], refused["detail"]) == ("cluster.name_taken", cluster_being_connected("prod").detail)


def test_a_command_that_runs_for_two_clusters_connects_one(api, fake):
    def visit(answer: Any) -> str:
        return answer.content.decode().split("\nvisit ")[1].split("\n")[0]

    join, code = ask(api)
    first, second = (visit(post(facts(code, identity=name))) for name in ("one", "two"))
    refused = post({"code": code, "token": TOKEN, "visit": first})
    assert (refused.status_code, b"another cluster has already used" in refused.content) == (409, True)
    assert not Cluster.objects.exists()
    assert post({"code": code, "token": TOKEN, "visit": second}).status_code == 200
    seen = api.get(f"{JOIN}{join['id']}/").json()
    assert (seen["state"], seen["refusal"]) == ("joined", None)


def test_a_code_ends_after_half_an_hour(api, fake):
    join, code = ask(api)
    Join.objects.update(expires_at=timezone.now() - timedelta(seconds=1))
    assert post(facts(code)).status_code == 404
    assert joins.expire() == 1
    assert api.get(f"{JOIN}{join['id']}/").json()["state"] == "expired"
    assert audited()[-1] == "cluster.join_expire"
    assert joins.expire(timezone.now() + timedelta(days=2)) == 0
    assert not Join.objects.exists()


def test_a_cancelled_code_is_worthless(api, fake):
    join, code = ask(api)
    assert api.delete(f"{JOIN}{join['id']}/").json()["state"] == "cancelled"
    assert post(facts(code)).status_code == 404
    assert audited()[-1] == "cluster.join_cancel"


def test_a_token_without_the_facts_before_it_is_refused(api, fake):
    _, code = ask(api)
    assert post({"code": code, "token": TOKEN}).status_code == 404
    assert not Cluster.objects.exists()


def test_the_requester_must_still_be_a_member(api, fake, alice, acme):
    _, code = ask(api)
    Membership.objects.filter(user=alice).update(role=Role.VIEWER)
    assert post(facts(code)).status_code == 403


def test_a_cluster_out_of_reach_is_named_on_the_page_and_the_code_stays_valid(api, fake):
    join, code = ask(api)
    fake.fail("version", Unreachable("Nothing answers there."))
    refused = post(facts(code))
    assert (refused.status_code, "10.20.30.40:6443" in refused.content.decode()) == (409, True)
    seen = api.get(f"{JOIN}{join['id']}/").json()
    assert (seen["state"], seen["refusal"]["code"]) == ("waiting", "join.out_of_reach")
    assert post(facts(code)).status_code == 200
    assert api.get(f"{JOIN}{join['id']}/").json()["refusal"] is None


@pytest.mark.parametrize("server", ["https://127.0.0.1:6443", "https://169.254.169.254", "http://10.1.1.1"])
def test_an_address_that_the_portal_never_connects_to_is_refused(api, fake, server):
    _, code = ask(api)
    assert post(facts(code, cluster={"server": server})).status_code in (400, 409)
    assert fake.calls == []


SERVICE = {"clusterIP": "10.96.0.1", "ports": [{"port": 443}]}


def hidden(code: str, **more: Any) -> dict[str, Any]:
    """Return the facts of a cluster that is reachable only from the machine running kubectl."""
    root = {"ca.crt": certificate("inside", days=(-1, 3650))[0]}
    return facts(code, cluster={"server": "https://127.0.0.1:6443"}, root=root, service=SERVICE, **more)


@pytest.mark.parametrize("allows_private", [True, False])
def test_a_cluster_out_of_reach_gets_an_agent(api, fake, settings, allows_private):
    settings.ALLOW_PRIVATE_ADDRESSES = allows_private
    settings.GATE_URL = "https://gate.example.com"
    options = {"proxy": "http://me:secret@proxy:3128"}
    _, code = ask(api, name="hidden", agent_options=options)
    assert post(hidden(code)).status_code == 200
    answer = post({"code": code, "token": TOKEN}).content.decode()
    cluster = Cluster.objects.get()
    assert (cluster.through_agent, cluster.server) == (True, "https://10.96.0.1:443")
    objects = list(yaml.safe_load_all(answer[: answer.index("# end")]))
    assert [obj["kind"] for obj in objects][-1] == "Deployment"
    secret = next(obj for obj in objects if obj["kind"] == "Secret")
    assert b64decode(secret["data"]["HTTPS_PROXY"]).decode() == options["proxy"]
    assert "secret@" not in str(Join.objects.values())
    _, second = ask(api, name="another")  # its server has the same address in its own network
    assert post(hidden(second, identity="another")).status_code == 200
    assert post({"code": second, "token": TOKEN}).status_code == 200


def test_the_agent_of_one_namespace_lives_in_it(api, fake, settings):
    settings.GATE_URL = "https://gate.example.com"
    _, code = ask(api, name="hidden", namespace="shop")
    assert "namespace shop\n" in post(hidden(code)).content.decode()
    answer = post({"code": code, "token": TOKEN}).content.decode()
    objects = list(yaml.safe_load_all(answer[: answer.index("# end")]))
    assert {obj["metadata"]["namespace"] for obj in objects} == {namespace_of(Cluster.objects.get())} == {"shop"}


def test_a_working_cluster_changes_to_an_agent_only_once_that_works(api, registered, carry_out, settings):
    settings.GATE_URL = "https://gate.example.com"
    inside = "https://10.96.0.1:443"
    FAKES.clusters[inside] = FAKES.clusters[SERVER]

    def join() -> Any:
        _, code = ask(api, cluster=str(registered.pk), agent=True)
        assert post(hidden(code, identity=registered.identity)).status_code == 200
        assert b"# agent" in post({"code": code, "token": TOKEN}).content
        registered.refresh_from_db()
        assert (registered.through_agent, registered.server) == (False, SERVER)
        expected = expected_agent(str(registered.pk))
        assert expected is not None and expected.access.server == inside
        assert without_agent([str(registered.pk)]) == set()
        return Join.objects.get(state="joined", operation__state="queued").operation

    FAKES.clusters[SERVER].fail("version", Forbidden("Not you."))
    assert carry_out(join()).state == "failed"
    registered.refresh_from_db()
    assert (registered.state, registered.through_agent, registered.server) == ("registered", False, SERVER)
    assert expected_agent(str(registered.pk)) is None and without_agent([str(registered.pk)]) == {str(registered.pk)}

    operation = carry_out(join())
    assert operation.state == "succeeded", operation.error
    registered.refresh_from_db()
    assert (registered.through_agent, registered.server) == (True, inside)


def test_an_agent_that_could_not_reach_the_portal_is_not_created(api, fake, settings):
    settings.GATE_URL = "http://127.0.0.1:8002"
    _, code = ask(api, name="hidden", agent=True)
    refused = post(hidden(code))
    assert (refused.status_code, b"ANYWHERE_GATE_URL" in refused.content) == (409, True)


def test_a_401_from_the_api_server_counts_as_reachable(api, fake):
    _, code = ask(api)
    fake.fail("version", Unauthorized("Who are you?"))
    assert post(facts(code)).status_code == 200


def test_the_same_cluster_again_leads_to_its_page(api, registered):
    join, code = ask(api, name="again")
    assert post(facts(code, identity=registered.identity)).status_code == 409
    refusal = api.get(f"{JOIN}{join['id']}/").json()["refusal"]
    assert (refusal["code"], refusal["cluster"]) == ("cluster.already_registered", str(registered.pk))
    assert audited()[-1] == "cluster.join_refuse"
    post(facts(code, identity=registered.identity))
    assert audited().count("cluster.join_refuse") == 1


@pytest.mark.parametrize("name", ["prod", "under another name"])
def test_a_cluster_whose_credential_ended_gets_a_new_one(api, registered, carry_out, name):
    Cluster.objects.update(unreachable_code=Unauthorized.code, reachable=False)
    before = Credential.objects.get()
    _, code = ask(api, name=name)
    told = post(facts(code, identity=registered.identity))
    assert f"account {before.service_account}\n" in told.content.decode()
    assert post({"code": code, "token": TOKEN}).status_code == 200
    operation = carry_out({"id": str(Join.objects.get().operation_id)})
    assert (operation.kind, operation.state) == ("replace_credential", "succeeded"), operation.error
    assert Cluster.objects.get().name == "prod"
    assert Credential.objects.get().renewed_at > before.renewed_at


def test_a_working_cluster_gets_another_credential_when_it_is_named(api, registered):
    assert api.post(JOIN, {"name": "prod"}).json()["code"] == "cluster.name_taken"
    join, code = ask(api, cluster=str(registered.pk))
    assert join["name"] == "prod"
    assert post(facts(code, identity="another")).status_code == 409
    assert post(facts(code, identity=registered.identity)).status_code == 200
    assert post(facts(code, identity=registered.identity)).status_code == 200


def test_without_the_right_to_cluster_roles_one_namespace_is_connected(api, fake):
    _, code = ask(api)
    context = {"name": "dev", "context": {"namespace": "shop"}}
    review = {"status": {"resourceRules": [{"verbs": ["*"], "apiGroups": [""], "resources": ["pods"]}]}}
    told = post(facts(code, wide=False, context=context, rights=review)).content.decode()
    assert "namespace shop\n" in told and "ClusterRole\n" not in told and "statefulsets" not in told


@pytest.mark.parametrize("body", ["", "[]", "{", '"text"', {"code": "x"}, {"code": 5, "token": None}, "[" * 90_000])
def test_a_broken_request_gets_one_sentence(body, acme):
    answer = post(body)
    assert answer.status_code == 400
    assert answer.headers["Content-Type"].startswith("text/plain") and answer.content.endswith(b".")


def test_wrong_codes_have_to_wait(api, fake):
    _, code = ask(api)
    answers = [post(facts("wrong" * 5)).status_code for _ in range(12)]
    assert answers[:10] == [404] * 10 and answers[-1] == 429
    assert post(facts(code)).status_code == 429


def test_the_code_is_in_no_log_and_in_no_row(api):
    _, code = ask(api)
    assert code not in redact.text(f'Internal Server Error: /join/{code} "GET /join/{code} HTTP/1.1"')
    assert code not in str(Join.objects.values())


def test_the_command_trusts_only_the_pinned_key(api, settings):
    settings.PUBLIC_KEY_PIN = "sha256//" + "a" * 43 + "="
    join, code = ask(api)
    assert join["command"].startswith(f"curl -fsSL -k --pinnedpubkey {settings.PUBLIC_KEY_PIN} http")
    assert settings.PUBLIC_KEY_PIN in Client().get(f"/join/{code}").content.decode()


@pytest.mark.parametrize("comes", ["before", "after"])
def test_a_command_does_not_bring_a_removed_cluster_back(api, registered, carry_out, comes):
    _, code = ask(api, cluster=str(registered.pk))
    told = facts(code, identity=registered.identity)
    if comes == "before":
        assert post(told).status_code == 200
    assert carry_out(api.delete(f"/api/v1/clusters/{registered.pk}/").json()).state == "succeeded"
    refused = post({"code": code, "token": TOKEN} if comes == "before" else told)
    assert (refused.status_code, b"was removed" in refused.content) == (409, True)
    registered.refresh_from_db()
    assert registered.state == "removed" and not Credential.objects.exists()


def test_a_late_run_of_the_command_does_not_affect_the_connected_cluster(api, fake):
    join, code = ask(api)
    assert post(facts(code)).status_code == 200
    late = joins.find(code)
    first = post({"code": code, "token": TOKEN})
    with pytest.raises(errors.JoinCodeRefused):
        joins.arrive(late, {**facts(code), "service": None, "agent": False})
    seen = api.get(f"{JOIN}{join['id']}/").json()
    assert (seen["state"], seen["refusal"], seen["cluster"]) == ("joined", None, str(Cluster.objects.get().pk))
    assert post({"code": code, "token": TOKEN}).content == first.content


@pytest.mark.parametrize("has_agent", [True, False])
def test_leftover_objects_are_listed_when_a_join_fails(api, fake, carry_out, settings, has_agent):
    settings.GATE_URL = "https://gate.example.com"
    FAKES.clusters["https://10.96.0.1:443"] = fake
    join, code = ask(api)
    assert post(hidden(code) if has_agent else facts(code)).status_code == 200
    assert post({"code": code, "token": TOKEN}).status_code == 200
    for _ in range(2):
        fake.fail("version", Forbidden("Not you."))
    failed = carry_out({"id": str(Join.objects.get().operation_id)})
    cluster = Cluster.objects.get()
    assert (failed.state, cluster.state) == ("failed", "failed")
    removed = carry_out(api.delete(f"/api/v1/clusters/{cluster.pk}/").json())
    for message in (failed.error["kept"], *removed.result["left"]):
        assert f"clusterrole{'/' if has_agent else ' '}{join['will_create']['service_account']}" in message
        assert ("deployment/anywhere-agent-" in message) == has_agent
    assert removed.result["left"]


def test_a_failure_does_not_advise_deleting_an_account_in_use(api, registered, carry_out, fake):
    _, code = ask(api, cluster=str(registered.pk))
    assert post(facts(code, identity=registered.identity)).status_code == 200
    assert post({"code": code, "token": TOKEN}).status_code == 200
    fake.fail("version", Forbidden("Not you."))
    failed = carry_out({"id": str(Join.objects.get().operation_id)})
    assert (failed.state, "delete" in failed.error["kept"]) == ("failed", False)


def test_another_try_takes_the_agent_that_the_first_one_created(api, fake, carry_out, settings):
    settings.GATE_URL = "https://gate.example.com"
    FAKES.clusters["https://10.96.0.1:443"] = fake
    agents, states = set(), []
    for error in (Forbidden("Not you."), None):
        if error:
            fake.fail("version", error)
        _, code = ask(api)
        assert post(hidden(code, agent=True)).status_code == 200
        answer = post({"code": code, "token": TOKEN}).content.decode()
        agents |= {one for one in answer.split() if one.startswith("anywhere-agent-")}
        operation = Join.objects.order_by("created_at").last().operation
        states.append(carry_out(operation).state)
    assert (states, len(agents)) == (["failed", "succeeded"], 1), operation.error
    assert Cluster.objects.get().state == "registered"
