"""RabbitMQ's export and import, compared with what rabbitmqctl lists."""

import json

import pytest

from tests.cluster.charts.sizes import LESS

pytestmark = [pytest.mark.cluster, pytest.mark.release("engines"), pytest.mark.images("rabbitmq")]
VERBS = "python3 /settings/verbs.py"
DURABLE = {"vhost": "/", "durable": True, "auto_delete": False, "arguments": {}}


def test_an_export_counts_what_lasts_and_an_import_fails_when_something_is_missing(release):
    tasks = release("tasks", "rabbitmq")
    tasks.bring_up(LESS["rabbitmq"])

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
