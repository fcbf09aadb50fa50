"""Tests of the CLI against a server that restarts, breaks streams and points to other servers."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

import pytest

from anywhere.cli.lib import output
from anywhere.cli.lib.client import Client
from anywhere.cli.lib.config import Config
from anywhere.cli.lib.errors import FAILED, NOT_FOUND, REFUSED, TIMED_OUT, CliError
from anywhere.cli.people import auth
from anywhere.cli.services import edits
from anywhere.launcher.paths import ROOT
from anywhere.launcher.ports import free_port
from tests.support.waiting import PATIENCE, wait_for

Answer = tuple[int, Any]
OPERATION = {
    "id": "o1", "kind": "install", "summary": "", "state": "running", "subject": {"type": "service", "name": "shop"},
    "steps": [], "workloads": [], "error": None, "requested_by": None,
}  # fmt: skip


class Server:
    """A server with scripted responses: JSON, or the text of an event stream."""

    def __init__(self, port: int, answer: Callable[[str], Answer]) -> None:
        seen = self.seen = []
        last_ids = self.last_ids = []
        changes = self.changes = []
        preconditions = self.preconditions = []

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                seen.append((self.path, self.headers.get("Authorization")))
                last_ids.append(self.headers.get("Last-Event-ID"))
                status, body = answer(self.path)
                is_stream = isinstance(body, str)
                data = body.encode() if is_stream else json.dumps(body).encode()
                self.send_response(status)
                self.send_header("Content-Type", "text/event-stream" if is_stream else "application/json")
                if not is_stream:
                    self.send_header("ETag", f'"{len(seen)}"')
                    self.send_header("Content-Length", str(len(data)))
                self.end_headers()
                self.wfile.write(data)
                self.wfile.flush()
                if is_stream and "open" in body:
                    time.sleep(2 * PATIENCE)

            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers.get("Content-Length") or 0))
                changes.append((self.command, json.loads(body or "null")))
                preconditions.append(self.headers.get("If-Match"))
                self.do_GET()

            do_DELETE = do_PATCH = do_PUT = do_POST  # noqa: N815

            def log_message(self, *arguments: Any) -> None:
                """Write nothing."""

        self.address = f"http://127.0.0.1:{port}"
        self._server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
        self._server.daemon_threads = True
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def stop(self) -> None:
        """Stop the server and free its port."""
        self._server.shutdown()
        self._server.server_close()


@pytest.fixture
def serve() -> Iterator[Callable[..., Server]]:
    servers: list[Server] = []

    def start(answer: Callable[[str], Answer], port: int = 0) -> Server:
        servers.append(Server(port or free_port(), answer))
        return servers[-1]

    yield start
    for server in servers:
        server.stop()


def client(server: Server) -> Client:
    return Client(Config(server=server.address, token="aw_secret", organization="acme"))


def event(number: int, kind: str = "log") -> str:
    return f"id: {number}\nevent: {kind}\ndata: {json.dumps({'seq': number, 'event': kind, 'data': {}})}\n\n"


END = "event: end\ndata: {}\n\n"


def test_a_link_to_another_server_is_followed_on_the_own_one_and_the_token_stays_there(serve):
    other = serve(lambda path: (200, {"results": ["stolen"], "next": None}))

    def answer(path: str) -> Answer:
        is_first = "cursor" not in path
        following = f"{other.address}/api/v1/organizations/?cursor=two" if is_first else None
        return 200, {"results": [1 if is_first else 2], "next": following}

    own = serve(answer)
    assert client(own).pages("organizations/") == [1, 2]
    assert other.seen == []
    assert {token for _, token in own.seen} == {"Bearer aw_secret"}


def test_a_broken_stream_resumes_after_its_last_event(serve):
    streams = iter([event(1) + event(2), "", event(3) + END])
    server = serve(lambda path: (200, next(streams)) if path.endswith("/events/") else (200, OPERATION))
    assert [one["seq"] for one in client(server).events("o1", time.monotonic() + PATIENCE)] == [1, 2, 3]


def test_a_portal_that_restarts_is_waited_for(serve):
    port = free_port()
    first = Server(port, lambda path: (200, event(1)) if path.endswith("/events/") else (502, {}))
    told = client(first).events("o1", time.monotonic() + PATIENCE)
    assert next(told)["seq"] == 1
    first.stop()
    later = threading.Timer(3, serve, [lambda path: (200, event(2) + END if "events" in path else OPERATION), port])
    later.start()
    assert [one["seq"] for one in told] == [2]


def test_waiting_for_an_unreachable_portal_times_out():
    nobody = Client(Config(server=f"http://127.0.0.1:{free_port()}", token="t", organization="acme"))
    with pytest.raises(CliError) as error:
        list(nobody.events("o1", time.monotonic() + 2))
    assert error.value.exit_code == TIMED_OUT


def start(server: Server, *arguments: str, stdin: Any = None) -> subprocess.Popen[str]:
    environment = {
        **os.environ, "ANYWHERE_SERVER": server.address, "ANYWHERE_TOKEN": "t", "ANYWHERE_ORGANIZATION": "acme",
        "PYTHONPATH": f"{ROOT / 'platform'}:{ROOT}",
    }  # fmt: skip
    # A background test run ignores SIGINT, and the child process would inherit that.
    command = ["env", "--default-signal=INT", sys.executable, "-m", "anywhere.cli", *arguments]
    return subprocess.Popen(
        command, env=environment, stdin=stdin, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True
    )


def test_ctrl_c_says_that_the_operation_goes_on_and_how_to_follow_it(serve):
    server = serve(lambda path: (200, ": open\n\n" if path.endswith("/events/") else OPERATION))
    command = start(server, "operations", "watch", "o1")
    wait_for(lambda: any(path.endswith("/events/") for path, _ in server.seen), "it follows the events")
    command.send_signal(signal.SIGINT)
    _, stderr = command.communicate(timeout=PATIENCE)
    assert command.returncode == 130
    assert "anywhere operations watch o1" in stderr


def twins(path: str) -> Answer:
    rows = [
        {
            "id": space, "name": "shop", "namespace": space, "cluster": {"id": "c1", "name": "home"}, "version": "1",
            "package": {"title": "Web"}, "server_version": "",
            "health": {"verdict": "healthy", "since": None, "reason": ""},
        }
        for space in ("blue", "green")
    ]  # fmt: skip
    if "/projects/" in path:  # as a portal of an earlier release
        return 404, {"title": "Not found"}
    return 200, {"results": [] if "/services/green/" in path else rows, "next": None}


def test_two_services_of_one_name_on_one_cluster_are_told_apart_by_their_namespace(serve):
    server = serve(twins)
    shown, _ = start(server, "services", "list").communicate(timeout=30)
    assert [line.split()[4] for line in shown.splitlines()] == ["NAMESPACE", "blue", "green"]
    unclear = start(server, "services", "events", "shop")
    _, stderr = unclear.communicate(timeout=30)
    assert (unclear.returncode, "home/blue, home/green" in stderr, "--namespace" in stderr) == (2, True, True)
    chosen = start(server, "services", "events", "shop", "--namespace", "green")
    chosen.communicate(timeout=30)
    assert (chosen.returncode, server.seen[-1][0]) == (0, "/api/v1/services/green/events/")


def test_a_shell_completes_the_names_of_services(serve, monkeypatch):
    monkeypatch.setenv("_ANYWHERE_COMPLETE", "complete_bash")
    monkeypatch.setenv("COMP_WORDS", "anywhere services show sh")
    monkeypatch.setenv("COMP_CWORD", "3")
    server = serve(twins)
    program = f"import sys; sys.argv = ['anywhere']; sys.path[:0] = ['{ROOT / 'platform'}']; "
    program += "from anywhere.cli.__main__ import main; main()"
    environment = {**os.environ, "ANYWHERE_SERVER": server.address, "ANYWHERE_ORGANIZATION": "acme"}
    done = subprocess.run(
        [sys.executable, "-c", program], env=environment, capture_output=True, text=True, timeout=30, check=False
    )
    assert done.stdout.split() == ["shop"], done.stderr


def log_lines(identity: str, *texts: str) -> str:
    lines = [{"time": "", "pod": "web-0", "container": "main", "level": "", "text": text} for text in texts]
    data = json.dumps({"lines": lines, "skipped": 0, "gaps": []})
    return f"id: {identity}\nevent: lines\ndata: {data}\n\n"


def log_containers(*places: str) -> str:
    pairs = [place.split("/") for place in places]
    rows = [{"pod": pod, "container": name, "message": "", "has_previous": False} for pod, name in pairs]
    return f"event: containers\ndata: {json.dumps({'containers': rows})}\n\n"


def logs_of_shop(text: str) -> Callable[[str], Answer]:
    services = {"results": [{"id": "s1", "name": "shop", "namespace": "blue"}], "next": None}
    return lambda path: (200, text) if "/logs/" in path else (200, services)


def test_logs_resume_after_the_last_line_of_a_broken_stream(serve):
    streams = iter([log_lines("a", "one") + "id: b\n\n", log_lines("c", "two") + END])
    server = serve(lambda path: (200, next(streams)))
    told = client(server).logs("s1", follow="true", pod=["web-0", "web-1"])
    assert [data["lines"][0]["text"] for _, data in told] == ["one", "two"]
    assert server.last_ids == [None, "b"]
    assert server.seen[0][0] == "/api/v1/services/s1/logs/?follow=true&pod=web-0&pod=web-1"


def test_logs_are_plain_text_in_a_pipe(serve):
    server = serve(logs_of_shop(log_lines("a", "a [bold]b[/bold]", "ü <i>") + END))
    shown, stderr = start(server, "logs", "shop").communicate(timeout=30)
    assert (shown, stderr) == ("web-0/main a [bold]b[/bold]\nweb-0/main ü <i>\n", "")


def test_the_options_of_logs_reach_the_server(serve):
    server = serve(logs_of_shop(log_containers("web-0/main", "web-1/main") + END))
    options = ("--since", "10m", "--pod", "web-0", "--pod", "web-1", "--container", "main", "--previous")
    shown, stderr = start(server, "logs", "shop", *options).communicate(timeout=30)
    assert parse_qs(urlsplit(server.seen[-1][0]).query) == {
        "follow": ["false"], "since": ["10m"], "pod": ["web-0", "web-1"], "container": ["main"], "previous": ["true"],
    }  # fmt: skip
    assert shown == "" and "restarted" in stderr


@pytest.mark.parametrize(
    ("options", "after", "code"),
    [((), END, FAILED), (("--follow",), END, FAILED), (("--follow",), log_containers("web-0/main") + END, 0)],
)
def test_logs_fail_when_they_end_with_a_problem(serve, options, after, code):
    problem = {"code": "cluster.unreachable", "status": 503, "title": "Unreachable", "detail": "No route."}
    server = serve(logs_of_shop(f"event: problem\ndata: {json.dumps(problem)}\n\n{after}"))
    command = start(server, "logs", "shop", *options)
    assert "No route." in command.communicate(timeout=30)[1] and command.returncode == code


def test_logs_that_are_not_followed_give_up_on_streams_without_progress(serve):
    streams = iter(["retry: 1000\n\n"] * 5 + [END])
    server = serve(lambda path: (200, next(streams)))
    with pytest.raises(CliError) as failure:
        list(client(server).logs("s1", follow="false"))
    assert failure.value.exit_code == FAILED


@pytest.mark.parametrize(
    ("options", "named", "code"),
    [
        (("--pod", "web-0", "--pod", "nosuch"), "db-0, web-0", NOT_FOUND),
        (("--container", "nosuch"), "main, proxy, store", NOT_FOUND),
        (("--pod", "web-0", "--container", "store"), "main, proxy.", NOT_FOUND),
        (("--pod", "web-1", "--follow"), "db-0, web-0", 0),  # the pod may appear later
    ],
)
def test_logs_of_an_unknown_pod_or_container_name_those_that_exist(serve, options, named, code):
    server = serve(logs_of_shop(log_containers("web-0/main", "web-0/proxy", "db-0/store") + END))
    command = start(server, "logs", "shop", *options)
    assert named in " ".join(command.communicate(timeout=30)[1].split()) and command.returncode == code


def test_logs_end_quietly_when_the_reader_of_the_pipe_has_enough(serve):
    server = serve(logs_of_shop(log_lines("a", *["x" * 1000] * 1000) * 3 + END))
    command = start(server, "logs", "shop")
    assert command.stdout.readline().startswith("web-0/main xx")
    command.stdout.close()
    assert (command.stderr.read(), command.wait(PATIENCE)) == ("", 0)


def test_logs_end_quietly_on_ctrl_c(serve):
    server = serve(logs_of_shop(log_lines("a", "one") + ": open\n\n"))
    command = start(server, "logs", "shop", "--follow")
    assert command.stdout.readline() == "web-0/main one\n"
    command.send_signal(signal.SIGINT)
    assert command.communicate(timeout=PATIENCE) == ("", "")
    assert command.returncode == 130


def metrics_of_shop(state: str, *panels: dict[str, Any], **more: Any) -> Callable[[str], Answer]:
    amounts = {"used": 0.2, "requested": 0.5, "limit": None}
    volume = {"name": "data-0", "used": 2**30, "capacity": 2**31}
    now = {"cpu": amounts, "memory": dict.fromkeys(amounts), "restarts": 3, "volumes": [volume]}
    answer = {"state": state, "detail": "Why.", "panels": panels, "now": now, **more}
    services = {"results": [{"id": "s1", "name": "shop", "namespace": "blue"}], "next": None}

    def respond(path: str) -> Answer:
        if "/metrics/" not in path:
            return 200, services
        asked = re.findall(r"panel=([^&]+)", path)
        return 200, {**answer, "panels": [panel for panel in panels if not asked or panel["id"] in asked]}

    return respond


def panel(unit: str, *series: tuple[str, list[float | None]]) -> dict[str, Any]:
    lines = [{"label": label, "values": values, "limit": label == "Limit"} for label, values in series]
    return {"id": "cpu", "title": "CPU", "unit": unit, "series": lines, "problem": ""}


def cells(text: str) -> list[list[str]]:
    return [re.split(r"\s{2,}", line.strip()) for line in text.splitlines()]


def test_metrics_show_current_usage_and_list_the_panels(serve):
    server = serve(metrics_of_shop("ready", panel("cores", ("a", [0.1]))))
    shown, stderr = start(server, "metrics", "shop").communicate(timeout=30)
    *figures, [panels], [way] = cells(shown)
    assert figures == [
        ["RESOURCE", "USED", "REQUESTED", "LIMIT"], ["CPU", "0.2 cores", "0.5 cores", "–"], ["Memory", "–", "–", "–"],
        ["data-0", "1 GiB", "2 GiB"], ["Restarts", "3"], [""],
    ]  # fmt: skip
    assert panels.endswith(" cpu") and way.endswith("anywhere metrics shop --panel cpu")
    assert stderr == "Why.\n"


def test_metrics_that_are_off_come_with_the_command_that_switches_them_on(serve):
    hint = {"code": "metrics.off", "detail": "They are off.", "setting": "metrics.enabled"}
    server = serve(metrics_of_shop("ready", panel("cores"), hint=hint))
    _, stderr = start(server, "metrics", "shop", "--namespace", "blue").communicate(timeout=30)
    assert hint["detail"] in stderr
    assert "anywhere services change shop --namespace blue --set metrics.enabled=true" in stderr


def test_a_panel_is_a_table_with_sparklines_that_keep_gaps(serve):
    lines = ("a", [0.0, None, 2.0, 4.0]), ("Limit", [8.0] * 4)
    server = serve(metrics_of_shop("ready", panel("seconds", *lines)))
    shown, _ = start(server, "metrics", "shop", "--panel", "cpu", "--range", "6h").communicate(timeout=30)
    assert cells(shown) == [
        ["CPU"], ["SERIES", "NOW", "MIN", "MAX", "LAST 6h"], ["a", "4 s", "0 s", "4 s", "▁ ▅█"],
        ["Limit", "8 s", "8 s", "8 s"],
    ]  # fmt: skip
    assert "range=6h&panel=cpu" in server.seen[-1][0]


def test_an_unknown_panel_is_reported_with_the_available_ones(serve):
    command = start(serve(metrics_of_shop("ready", panel("cores"))), "metrics", "shop", "--panel", "disk")
    _, stderr = command.communicate(timeout=30)
    assert command.returncode == 3 and "disk" in stderr and "cpu" in stderr


def test_a_panel_without_monitoring_exits_with_1_and_says_why(serve):
    command = start(serve(metrics_of_shop("not_installed")), "metrics", "shop", "--panel", "cpu")
    assert command.communicate(timeout=30) == ("", "Why.\n")
    assert command.returncode == 1


def test_a_dry_run_that_is_refused_leaves_the_output_as_it_was_asked_for(serve):
    server = serve(lambda path: (404, {"title": "Not found", "status": 404}))
    with pytest.raises(CliError):
        edits.plan(Client(Config(server.address, "t", "home")), "services/s1/", {}, 5)
    assert output.options.json is False


PROMETHEUS = {"namespace": "watch", "service": "numbers", "port": 9090}


@pytest.mark.parametrize(
    ("options", "code", "changes"),
    [
        ((), 0, []),
        (("--install", "--no-wait"), 0, [("POST", {})]),
        (("--use", "watch/numbers:9090"), 0, [("POST", {"endpoint": PROMETHEUS})]),
        (("--forget",), 0, [("DELETE", None)]),
        (("--use", "numbers"), 2, []),
        (("--install", "--forget"), 2, []),
    ],
)
def test_monitoring_is_shown_installed_named_and_forgotten(serve, options, code, changes):
    state = {"state": "not_installed", "detail": "", "endpoint": None, "found": [PROMETHEUS]}
    clusters = {"results": [{"id": "c1", "name": "home"}], "next": None}
    answer = OPERATION if "--install" in options else state
    server = serve(lambda path: (200, answer if path.endswith("/clusters/c1/monitoring/") else clusters))
    command = start(server, "clusters", "monitoring", "home", *options)
    shown, stderr = command.communicate(timeout=30)
    assert (command.returncode, server.changes) == (code, changes), stderr
    assert options or "anywhere clusters monitoring home --use watch/numbers:9090" in shown


USER_DELETED = {"by": None, "changes": [{"what": "value", "path": "users", "before": ["app"], "after": []}]}


def edited(serve, edits: list[dict]) -> Server:
    """Return a server that refuses the first request because of these edits."""
    answers = iter([(412, {"code": "service.changed_meanwhile", "generation": 9, "edits": edits}), (202, OPERATION)])
    return serve(lambda path: next(answers))


def test_an_uninstall_is_sent_again_after_the_portals_own_edits(serve):
    server = edited(serve, [USER_DELETED] * 2)
    assert client(server).uninstall("stacks/s1/", {}, 7) == OPERATION
    assert server.preconditions == ['"7"', '"9"']


@pytest.mark.parametrize(
    "edits", [[USER_DELETED, USER_DELETED | {"by": "bob@example.org"}], [{"by": None, "changes": []}], []]
)
def test_an_uninstall_is_refused_after_any_other_edit(serve, edits):
    server = edited(serve, edits)
    with pytest.raises(CliError):
        client(server).uninstall("stacks/s1/", {}, 7)
    assert server.preconditions == ['"7"']


def racing(serve, after: dict[str, str]) -> Server:
    """Return a server whose document changes to `after` just before the first update, which is therefore rejected."""
    answers = iter([(200, {"name": "old"}), (412, {"code": "request.changed_meanwhile"}), (200, after), (200, {})])
    return serve(lambda path: next(answers))


@pytest.mark.parametrize("after", [{"name": "old", "state": "other"}, {"name": "mine"}])
def test_an_edit_is_sent_again_when_its_own_fields_are_not_in_question(serve, after):
    server = racing(serve, after)
    client(server).save("POST", "things/1/", {"name": "mine"})
    assert server.changes == [("POST", {"name": "mine"})] * 2 and server.preconditions == ['"1"', '"3"']


def test_an_edit_is_refused_when_somebody_has_just_set_the_same_field(serve):
    server = racing(serve, {"name": "theirs"})
    with pytest.raises(CliError) as refused:
        client(server).save("POST", "things/1/", {"name": "mine"})
    assert (refused.value.exit_code, "name" in refused.value.detail, len(server.changes)) == (REFUSED, True, 1)


HOURS = {"days": ["sun"], "from": "02:00", "to": "05:00", "time_zone": "UTC"}
ANYTHING = {
    "id": "1", "name": "web", "namespace": "shop", "email": "", "time_zone": "UTC", "labels": {}, "version": "1.0.0",
    "channel": "", "update": None, "automatic": True, "window": HOURS, "corrections": {}, "quiet_hours": None,
}  # fmt: skip


@pytest.mark.parametrize(
    ("arguments", "body"),
    [
        ("account --name Mira", {"name": "Mira"}),
        ("alerts quiet web off", {"quiet_hours": None}),
        ("catalog correct web --title Shop", {"title": "Shop"}),
        ("catalog deprecate web 1.0.0 --use 2.0.0", {"state": "deprecated", "successor": "2.0.0"}),
        ("catalog promote web 1.0.0 --channel edge", {"name": "edge", "version": "1.0.0"}),
        ("catalog verify acme", {"verified": True}),
        ("clusters set web --log-link=", {"log_link": ""}),
        ("clusters simulate web image_pull", {"fail": "image_pull"}),
        ("clusters simulate web none", {"fail": None}),
        ("services follow web edge", {"channel": "edge"}),
        ("services follow web --stop", {"channel": ""}),
        ("services label web team=shop", {"labels": {"team": "shop"}}),
        ("services updates web --automatic", {"automatic": True, "window": HOURS}),
        ("services updates web --level patch", {"automatic": True, "window": HOURS, "level": "patch"}),
        ("services updates web --level off", {"automatic": False, "window": None}),
        ("services updates web --window=", {"automatic": True, "window": None}),
    ],
)
def test_an_edit_names_the_etag_that_was_read_and_resets_nothing_else(serve, arguments, body):
    server = serve(lambda path: (200, {**ANYTHING, "results": [ANYTHING]}))
    command = start(server, *arguments.split(), "--json")
    _, stderr = command.communicate(timeout=30)
    assert (command.returncode, [sent for _, sent in server.changes]) == (0, [body]), stderr
    assert server.preconditions == [f'"{len(server.seen) - 1}"']


@pytest.mark.parametrize("verb", ["retry", "uninstall"])
def test_an_action_on_a_stack_names_the_generation_that_was_read(serve, verb):
    stacks = {"results": [{"id": "k1", "name": "data", "namespace": "data", "generation": 5}], "next": None}
    server = serve(lambda path: (202, OPERATION) if path.endswith(f"/k1/{verb}/") else (200, stacks))
    command = start(server, "stacks", verb, "data", "--json")
    _, stderr = command.communicate(timeout=30)
    assert (command.returncode, server.preconditions) == (0, ['"5"']), stderr


def test_a_cluster_is_shown_with_how_long_the_portal_may_be_off(serve):
    expires_at = datetime.now(UTC) + timedelta(hours=22, minutes=30)
    cluster = {
        "id": "c1", "name": "home", "state": "registered", "is_practice": False, "inventory": None,
        "reachability": {"reachable": True}, "access": {"mode": "cluster", "limits": []},
        "credential": {"kind": "service-account", "expires_at": expires_at.isoformat()},
        "log_link": "https://logs.example/?q=[b]{namespace}",
    }  # fmt: skip
    server = serve(lambda path: (200, cluster if path.endswith("/c1/") else {"results": [cluster], "next": None}))
    stdout, stderr = start(server, "clusters", "show", "home").communicate(timeout=30)
    assert "22 h" in stdout and cluster["log_link"] in stdout, stderr


@pytest.mark.parametrize(("options", "is_warned"), [([], False), (["--version", "1.0.0"], True)])
def test_an_install_of_a_deprecated_version_warns_with_its_successor(serve, options, is_warned):
    versions = [
        {"version": "2.0.0", "state": "listed"},
        {"version": "1.0.0", "state": "deprecated", "successor": "web-next"},
    ]
    package = {"kind": "package", "name": "web", "version": "2.0.0", "versions": versions}
    answers = {"/packages/web/": package, "/clusters/": {"results": [{"id": "c1", "name": "home"}], "next": None}}
    server = serve(lambda path: (200, next((one for part, one in answers.items() if part in path), OPERATION)))
    command = start(server, "install", "web", "shop", "--cluster", "home", "--json", *options)
    stdout, stderr = command.communicate(timeout=30)
    assert (command.returncode, json.loads(stdout)) == (0, OPERATION), stderr
    assert ("deprecated" in stderr and "web-next" in stderr) == is_warned


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16"])
def test_a_kubeconfig_is_read_from_standard_input(serve, tmp_path, encoding):
    kubeconfig = "apiVersion: v1\nkind: Config\ncurrent-context: café\n"
    (tmp_path / "piped").write_bytes(kubeconfig.encode(encoding))
    server = serve(lambda path: (202, OPERATION))
    with (tmp_path / "piped").open("rb") as stdin:
        command = start(server, "clusters", "add", "home", "--kubeconfig", "-", "--no-wait", stdin=stdin)
        _, stderr = command.communicate(timeout=30)
    assert (command.returncode, server.changes) == (0, [("POST", {"name": "home", "kubeconfig": kubeconfig})]), stderr


def test_the_operation_of_a_set_is_named_like_its_command() -> None:
    assert output.headline(OPERATION | {"kind": "apply_set"}) == "Apply shop: running"
    assert output.headline(OPERATION | {"kind": "back_up"}) == "Back up shop: running"


@pytest.mark.parametrize("chosen", ["open", "strict"])
def test_login_warns_of_what_the_chosen_organization_needs(chosen, monkeypatch, tmp_path) -> None:
    organizations = [{"slug": "open"}, {"slug": "strict", "needs": ["second_factor", "sso"]}]
    me = {"email": "ann@example.com", "organization": chosen, "organizations": organizations}
    monkeypatch.setenv("ANYWHERE_CONFIG", str(tmp_path / "config.json"))
    monkeypatch.setattr(output, "options", type(output.options)())
    monkeypatch.setattr("typer.prompt", lambda *_, **__: "password")
    monkeypatch.setattr(Client, "post", lambda *_: {"token": "new"})
    monkeypatch.setattr(Client, "get", lambda *_: me)
    with output.err.capture() as printed:
        auth.login("https://portal.invalid", "ann@example.com")
    expected = ["a second factor", "single sign-on"] if chosen == "strict" else []
    assert re.findall(r"Warning: \w+ requires (.+?),", printed.get()) == expected
