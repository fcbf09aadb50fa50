"""NATS with its own client: what the conformance suite cannot know of it."""

from collections.abc import Callable

import pytest

from tests.cluster.charts.assigned_ids import ASSIGNED, assert_runs_with_assigned_ids
from tests.cluster.charts.release import Release
from tests.cluster.charts.sizes import LESS
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.release("engines"),
    pytest.mark.images("golang", "nats", "nats-box", "nats-exporter"),
    pytest.mark.usefixtures("assigned_ids"),
]
VALUES = {
    **LESS["nats"],
    **ASSIGNED,
    "tls": {"enabled": True},
    "metrics": {"enabled": True},
    "users": [{"name": "reader", "access": "read"}, {"name": "writer"}],
}
VERBS = "sh /settings/verbs.sh"


@pytest.fixture(scope="module")
def events(release: Callable[[str, str], Release]) -> Release:
    made = release("events", "nats")
    made.bring_up(VALUES, plan="standard")
    console(made, "nats stream add orders --subjects 'orders.>' --replicas 3 --defaults")
    console(made, "nats publish --jetstream --count 5 orders.new 'order {{Count}}'")
    return made


def console(made: Release, script: str) -> str:
    """Return the output of a script in the console, as the main user."""
    command = f'printf "%s\\n" "set -e; export NATS_TIMEOUT=30s; {{ $0; }} </dev/null" | {VERBS} console'
    return made.execute(f"{made.name}-0", "sh", "-c", command, script, container="tools")


def may(made: Release, login: dict[str, str], command: str) -> bool:
    """Return whether a command of the client succeeds with this login."""
    user = f"NATS_TIMEOUT=10s NATS_USER={login['username']} NATS_PASSWORD={login['password']}"
    return console(made, f"if {user} nats {command} >/dev/null 2>&1; then echo yes; fi") == "yes\n"


def test_each_level_of_access_allows_no_more_than_it_says(events: Release) -> None:
    commands = (
        "stream get orders 1",
        "publish --jetstream orders.new more",
        "stream add own --subjects own --defaults",
    )
    logins = (events.secret("binding-reader"), events.secret("binding-writer"), events.binding())
    allowed = [[may(events, login, command) for command in commands] for login in logins]
    assert allowed == [[True, False, False], [True, True, False], [True, True, True]]


def test_a_client_verifies_the_server_and_the_chart_passes_its_test(events: Release) -> None:
    secure = f"--server tls://{events.binding()['host']} stream info orders"
    assert may(events, events.binding(), f"--tlsca /binding/ca.crt {secure}")
    assert not may(events, events.binding(), secure)
    assert_runs_with_assigned_ids(events)


def test_alerts_and_panels_have_their_metrics(events: Release) -> None:
    console(events, "nats consumer add orders watched --pull --defaults")
    assert events.without_numbers(events.numbers("server", 7777)) == set()


def test_one_server_imports_the_streams_of_three_with_their_consumers(
    events: Release, release: Callable[[str, str], Release]
) -> None:
    console(events, "nats consumer add orders till --pull --defaults; nats consumer next orders till --count 2")
    console(events, "nats stream add fleeting --subjects fleeting --storage memory --defaults")
    console(
        events, "nats stream add brief --subjects brief --max-age 15s --defaults; nats publish --jetstream brief old"
    )
    export = console(events, f"{VERBS} export 2>/tmp/remarks | gzip | base64 -w 0")
    orders = int(console(events, "nats stream info orders --json | jq .state.messages"))
    assert f"Holds at least: {orders} messages" in console(events, "cat /tmp/remarks")
    copy = release("copy", "nats")
    copy.bring_up(LESS["nats"])
    wait_for(lambda: not may(events, events.binding(), "stream get brief 1"), "the original's message expires", 30)
    for _ in range(2):
        said = console(copy, f"echo {export} | base64 -d | gunzip | {VERBS} import 2>&1")
        assert "Warning: The max_age of the stream brief is now 2 hours" in said
    assert console(copy, "sleep 3; nats stream get brief 1 --json | jq -r '.data | @base64d'") == "old\n"
    assert console(copy, "nats consumer next orders till --raw") == "order 3\n"
    assert console(copy, "nats stream ls --names").split().count("fleeting") == 1
    stored = console(copy, f"{VERBS} report streams | awk -F '\\t' '{{all += $4}} END {{print all}}'")
    assert console(copy, f"echo {export} | base64 -d | gunzip | {VERBS} count") == stored != "0\n"
    claims_more = f"cd $(mktemp -d); echo {export} | base64 -d | tar -xz; echo 9 >1/least; tar -c ."
    assert "Only 1 of the 9 messages" in console(copy, f"{claims_more} | {VERBS} import 2>&1 || :")
    assert "cannot be changed to 3" in copy.refused(LESS["nats"], plan="standard")


def test_a_removed_user_is_refused_and_no_server_restarts(events: Release) -> None:
    writer, before = events.secret("binding-writer"), [pod.metadata.uid for pod in events.pods()]
    assert not may(events, writer, "stream purge orders --force")
    events.bring_up({**VALUES, "users": [{"name": "another"}], "settings": {"writersPurge": True}}, plan="standard")
    assert not may(events, writer, "stream info orders")
    assert may(events, events.secret("binding-another"), "stream info orders")
    assert [pod.metadata.uid for pod in events.pods()] == before


def test_a_writer_that_may_purge_replaces_an_object(events: Release) -> None:
    console(events, "nats object add files; echo text >/tmp/note")
    for _ in range(2):
        assert may(events, events.secret("binding-another"), "object put files /tmp/note --force --no-progress")
    assert console(events, "nats stream info OBJ_files --json | jq .state.messages") == "2\n"  # its name and one chunk
