"""RabbitMQ's export, import, rotation and recovery, as the server lists them. The tests share an install, in order."""

import json
from collections.abc import Callable
from functools import partial

import httpx2 as httpx
import pytest

from tests.cluster.charts.release import Release, eventually
from tests.cluster.charts.sizes import LESS

pytestmark = [pytest.mark.cluster, pytest.mark.release("engines"), pytest.mark.images("rabbitmq")]
VERBS = "python3 /settings/verbs.py"
DURABLE = {"vhost": "/", "durable": True, "auto_delete": False, "arguments": {}}


@pytest.fixture(scope="module")
def tasks(release: Callable[[str, str], Release]) -> Release:
    made = release("tasks", "rabbitmq")
    made.bring_up(LESS["rabbitmq"])
    return made


def management(
    tasks: Release, method: str, path: str, body: object = None, login: tuple[str, str] | None = None
) -> httpx.Response:
    """Call the first server's management API, by default as the administrator."""
    url = f"http://{tasks.pods()[0].status.pod_ip}:15672/api/{path}"
    auth = login or ("admin", tasks.secret("auth")["admin-password"])
    return httpx.request(method, url, json=body, auth=auth, timeout=30, trust_env=False)


def test_an_export_counts_what_lasts_and_an_import_fails_when_something_is_missing(tasks):
    def shell(script, *arguments):
        return tasks.execute("tasks-0", "sh", "-c", script, *arguments, container="tools")

    def imported(definitions):
        return shell(f'printf %s "$0" | {VERBS} import 2>&1; echo $?', json.dumps(definitions))

    given = json.loads(shell(f"{VERBS} export 2>/dev/null")) | {
        "queues": [{**DURABLE, "name": "orders"}, {**DURABLE, "name": "brief", "arguments": {"x-expires": 600_000}}],
        "exchanges": [{**DURABLE, "name": "shop", "type": "topic"}],
        "bindings": [
            {
                "vhost": "/",
                "source": "shop",
                "destination": name,
                "destination_type": "queue",
                "routing_key": "#",
                "arguments": {},
            }
            for name in ("orders", "brief")
        ],
    }
    assert [imported(given), imported(given)] == ["0\n", "0\n"]
    assert {"orders", "brief"} <= set(
        tasks.execute("tasks-0", "rabbitmqctl", "list_queues", container="rabbitmq").split()
    )
    assert shell(f"{VERBS} export 2>&1 >/dev/null") == "Holds at least: 3 definitions\n"
    given["queues"].append({**DURABLE, "name": "amq.skipped"})  # the server leaves out such a name without an error
    assert imported(given).endswith("such as the queue amq.skipped in /\n1\n")


def test_rotations_keep_what_was_granted_and_revoked_by_hand_and_a_new_user_gets_none_of_it(tasks: Release) -> None:
    ask = partial(management, tasks)

    def declare(access: str, **entry: str) -> None:
        tasks.bring_up({**LESS["rabbitmq"], "users": [{"name": "clerk", "access": access}], "logins": {"clerk": entry}})

    def rights(suffix: str = "binding-clerk") -> dict[str, object]:
        """Return the tags, the limits, what may be configured in each virtual host, and the topics of a binding."""
        binding = tasks.secret(suffix)
        login = binding["username"]
        return {
            "tags": set(ask("GET", "whoami", login=(login, binding["password"])).json()["tags"]) - {"anywhere"},
            "limits": ask("GET", f"users/{login}").json()["limits"],
            "hosts": {one["vhost"]: one["configure"] for one in ask("GET", f"users/{login}/permissions").json()},
            "topics": [one["write"] for one in ask("GET", f"users/{login}/topic-permissions").json()],
        }

    declare("write")
    declared, of_main = rights(), rights("binding")
    for path, body in {
        "vhosts/crm%2Feu": {},
        "permissions/crm%2Feu/clerk": {"configure": "crm.*", "write": ".*", "read": ".*"},
        "permissions/%2F/clerk": {"configure": "tmp.*", "write": ".*", "read": ".*"},
        "topic-permissions/%2F/clerk": {"exchange": "amq.topic", "write": "eu.*", "read": ".*"},
        "user-limits/clerk/max-connections": {"value": 9},
    }.items():
        ask("PUT", path, body).raise_for_status()
    tasks.execute("tasks-0", "rabbitmqctl", "set_user_tags", "clerk", "monitoring", container="rabbitmq")
    declare("write", slot="a", other="opening")
    declare("write", slot="b")
    granted = {"tags": {"monitoring"}, "limits": {"max-connections": 9}, "topics": ["eu.*"]}
    assert rights() == granted | {"hosts": {"/": "tmp.*", "crm/eu": "crm.*"}}
    assert (rights("binding"), ask("GET", "users/clerk").status_code) == (of_main, 404)

    ask("DELETE", "permissions/crm%2Feu/clerk_b").raise_for_status()
    declare("write", slot="b", other="opening")
    declare("write", slot="a")
    assert rights() == granted | {"hosts": {"/": "tmp.*"}}
    declare("read", slot="b", other="closing")
    assert rights() == granted | {"tags": {"management"}, "hosts": {"/": ""}}
    assert ask("GET", "whoami", login=("anywhere.login.clerk", "")).status_code == 401

    tasks.execute("tasks-0", "rabbitmqctl", "set_user_tags", "clerk", "monitoring", container="rabbitmq")
    exported = tasks.execute("tasks-0", "sh", "-c", f"{VERBS} export 2>/dev/null", container="tools")
    assert json.loads(exported)["users"] == []
    tasks.bring_up(LESS["rabbitmq"])
    assert {user["name"] for user in ask("GET", "users").json()} == {"admin", "app", "anywhere.login.app"}
    declare("write")
    assert rights() == declared


@pytest.mark.parametrize("replicas", [1, 3])
def test_servers_whose_lists_of_feature_flags_are_empty_start_with_their_flags_and_data(tasks, replicas):
    """A power cut soon after the first start leaves a list so, since RabbitMQ does not sync it."""
    ask = partial(management, tasks)

    def is_routed(key: str) -> bool:
        message = {"routing_key": key, "payload": "", "payload_encoding": "string", "properties": {"delivery_mode": 2}}
        return ask("POST", "exchanges/%2F/amq.topic/publish", message).raise_for_status().json()["routed"]

    def flags() -> set[str]:
        return set(tasks.execute("tasks-0", "rabbitmqctl", "list_feature_flags", container="rabbitmq").splitlines())

    tasks.bring_up({**LESS["rabbitmq"], "replicas": replicas})
    ask("PUT", "queues/%2F/paid", {"durable": True}).raise_for_status()
    ask("POST", "bindings/%2F/e/amq.topic/q/paid", {"routing_key": "eu.*.paid"}).raise_for_status()
    assert is_routed("eu.1.paid")
    before = flags()
    assert "rabbitmq_4.3.0\tenabled" in before

    empty = "truncate --size 0 /var/lib/rabbitmq/mnesia/*-feature_flags"
    for number in range(replicas):
        tasks.execute(f"tasks-{number}", "sh", "-c", empty, container="rabbitmq")
    tasks.kill_all()
    eventually(lambda: flags() == before, "the same flags are enabled", 60)
    logs = [tasks.log(number) for number in range(replicas)]
    assert all("feature flags was lost" in log and "migration from Mnesia" not in log for log in logs)
    assert (is_routed("eu.2.paid"), is_routed("us.3.paid")) == (True, False)
    taken = ask("POST", "queues/%2F/paid/get", {"count": 9, "ackmode": "ack_requeue_false", "encoding": "auto"})
    assert [message["routing_key"] for message in taken.raise_for_status().json()] == ["eu.1.paid", "eu.2.paid"]


def test_the_other_servers_can_answer_rabbitmqctl(tasks: Release) -> None:
    """Each server sends its rows to a port of the command, which the network policy has to allow."""
    tasks.bring_up({**LESS["rabbitmq"], "replicas": 3})
    management(tasks, "PUT", "queues/%2F/listed", {"durable": True}).raise_for_status()
    text = tasks.execute("tasks-2", "rabbitmqctl", "list_queues", "--timeout", "30", "name", container="rabbitmq")
    assert "listed" in text.split()
